package io.rondo.tests.released;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.DoNotImplement;
import io.rondo.api.Internal;
import io.rondo.api.Mapper;
import io.rondo.api.Window;
import io.rondo.api.Windowed;
import io.rondo.minicluster.ThreadCluster;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The classes and members that programs use stay as they were released. */
public class ReleasedApiTest {
    /** What users import. The types that these expose are listed too. */
    private static final Pattern PUBLIC = Pattern.compile("io\\.rondo\\.(api\\..*"
            + "|(client|formats|formats\\.row|iceberg|jdbc|mapreduce|minicluster|minicluster\\.junit|testing\\.driver)\\.[A-Z].*"
            + "|formats\\.table\\.(Location|Row|Rows|Schema|Table|Tables)"
            + "|dfs\\.hadoop\\.(RondoFileSystem|RondoFileSystemWithLeases|RondoFs))");

    /** Seams between Rondo's own modules. */
    private static final Pattern SEAMS =
            Pattern.compile("io\\.rondo\\.(plan|engine|client\\.engine|command|cli|minicluster\\.command)\\..*");

    /** Internals, but for their annotations, that releases have exposed. What is listed of them stays, but nothing is added. */
    private static final Pattern EXPOSED = Pattern.compile("io\\.rondo\\.(base\\.(?!config|error)\\w+|coordination"
            + "|dfs\\.(node|placement|protocol|storage)|formats\\.row|jobmaster)\\..*");

    private final ReleasedList list = ReleasedList.named("api.txt", Promise.PROGRAMS);
    private final Listing released;

    ReleasedApiTest() throws IOException {
        released = list.read();
    }

    /** A mark takes back nothing that a release has promised, so the list is compared with the unmarked code. */
    @Test
    void classesAndMembersStay() throws IOException {
        List<Class<?>> roots = MainSource.all().stream()
                .filter(source -> PUBLIC.matcher(source.name()).matches())
                .<Class<?>>map(MainSource::type)
                .toList();
        Listing present =
                new ApiSurface(element -> element instanceof Class<?> type && isSeam(type), this::isClosed).of(roots);
        list.check(present, offered(roots));
    }

    @Test
    void whatIsMarkedIsNotPromised() {
        Listing offered = offered(List.of(Window.class, Windowed.class, Mapper.class, ThreadCluster.class));
        assertTrue(offered.holds(Mapper.class.getName(), "(extendable)"));
        assertFalse(offered.holds(Windowed.class.getName(), "(extendable)"));
        assertTrue(offered.has(Window.class.getName()));
        assertFalse(offered.has(Window.Kind.class.getCanonicalName()));
        assertFalse(offered.toString().contains("startOnKeptPort"));
        assertFalse(offered.toString().contains(".protocol."));
    }

    public static boolean isPublicApi(Class<?> type) {
        return PUBLIC.matcher(type.getNestHost().getName()).matches() && !isInternal(type);
    }

    private Listing offered(List<Class<?>> roots) {
        return new ApiSurface(ReleasedApiTest::isInternal, this::isClosed).of(roots);
    }

    private static boolean isInternal(AnnotatedElement element) {
        return element.isAnnotationPresent(Internal.class)
                || (element instanceof Class<?> type
                        && (isSeam(type) || (EXPOSED.matcher(type.getName()).matches() && !type.isAnnotation())));
    }

    private static boolean isSeam(Class<?> type) {
        return type != null
                && (SEAMS.matcher(type.getName()).matches()
                        || (isSeam(type.getSuperclass()) && !type.isAnnotationPresent(Deprecated.class))
                        || isSeam(type.getDeclaringClass()));
    }

    private boolean isClosed(Class<?> type) {
        boolean promised =
                released.lines(type.getCanonicalName()).stream().anyMatch(line -> line.startsWith("(extendable"));
        return (type.isAnnotationPresent(DoNotImplement.class) && !promised)
                || !PUBLIC.matcher(type.getName()).matches();
    }
}
