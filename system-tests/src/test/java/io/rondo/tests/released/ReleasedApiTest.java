package io.rondo.tests.released;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.DoNotImplement;
import io.rondo.api.Internal;
import io.rondo.api.Mapper;
import io.rondo.api.Window;
import io.rondo.api.Windowed;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.minicluster.ThreadCluster;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No class or member that programs use goes or changes unnoticed. */
public class ReleasedApiTest {
    /** What users import. The types that these expose are listed too. */
    private static final Pattern PUBLIC = Pattern.compile("io\\.rondo\\.(api\\..*"
            + "|(client|formats|formats\\.row|iceberg|jdbc|mapreduce|minicluster|minicluster\\.junit|testing\\.driver)\\.[A-Z].*"
            + "|formats\\.table\\.(Location|Row|Rows|Schema|Table|Tables)"
            + "|base\\.error\\.(ErrorCode|ErrorKind|RondoException)"
            + "|dfs\\.hadoop\\.(RondoFileSystem|RondoFileSystemWithLeases|RondoFs))");

    /** Seams between Rondo's own modules, the wire protocols and the daemons. */
    private static final Pattern INTERNAL = Pattern.compile("io\\.rondo\\.(plan|engine|client\\.engine|command|cli"
            + "|minicluster\\.command|base\\.(?!config|error)\\w+|coordination|jobmaster"
            + "|dfs\\.(node|placement|protocol|storage)|formats\\.row)\\..*");

    /** Of the master's protocol, a test of a job reads what {@code MiniCluster.outcome} returns, but creates none of it. */
    private static final Set<Class<?>> OUTCOME = Set.of(JobStatus.class, JobState.class, Failure.class);

    @Test
    void classesAndMembersStay() throws IOException {
        List<Class<?>> roots = MainSource.all().stream()
                .filter(source -> PUBLIC.matcher(source.name()).matches())
                .<Class<?>>map(MainSource::type)
                .toList();
        ReleasedList.named("api.txt", Promise.PROGRAMS).check(offered(roots));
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

    private static Listing offered(List<Class<?>> roots) {
        return new ApiSurface(ReleasedApiTest::isInternal, ReleasedApiTest::isClosed).of(roots);
    }

    private static boolean isInternal(AnnotatedElement element) {
        return element.isAnnotationPresent(Internal.class)
                || (element instanceof Constructor<?> constructor && OUTCOME.contains(constructor.getDeclaringClass()))
                || (element instanceof Class<?> type && !OUTCOME.contains(type) && hasInternalPlace(type));
    }

    private static boolean hasInternalPlace(Class<?> type) {
        return (INTERNAL.matcher(type.getName()).matches() && !type.isAnnotation())
                || Stream.of(type.getSuperclass(), type.getDeclaringClass())
                        .anyMatch(other -> other != null && isInternal(other));
    }

    private static boolean isClosed(Class<?> type) {
        return type.isAnnotationPresent(DoNotImplement.class)
                || !PUBLIC.matcher(type.getName()).matches();
    }
}
