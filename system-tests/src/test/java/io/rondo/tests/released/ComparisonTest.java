package io.rondo.tests.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.wire.Since;
import io.rondo.tests.released.ErrorSites.Site;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The checks of what was released refuse the changes that break users, and no others. */
class ComparisonTest {
    @TempDir
    Path directory;

    /** @param expected a part of the message, or empty if the change is compatible */
    private record Change(String before, String after, String expected) {}

    @TestFactory
    Stream<DynamicTest> changesOfClasses() throws Exception {
        return judge(
                "class-changes.txt",
                Promise.PROGRAMS,
                type -> new ApiSurface(
                                other -> other instanceof Class<?> named
                                        && named.getSimpleName().equals("Internal"),
                                other -> other.getSimpleName().equals("Closed"))
                        .of(List.of(type)));
    }

    @TestFactory
    Stream<DynamicTest> changesOfStoredTypes() throws Exception {
        return judge("stored-changes.txt", Promise.DATA, type -> {
            StoredOrder order = new StoredOrder();
            order.add(type);
            return order.listing();
        });
    }

    private Stream<DynamicTest> judge(String cases, Promise promise, Function<Class<?>, Listing> lister)
            throws Exception {
        List<Change> changes = changes(cases);
        List<Listing> before = list(changes.stream().map(Change::before).toList(), "before", lister);
        List<Listing> after = list(changes.stream().map(Change::after).toList(), "after", lister);
        List<DynamicTest> tests = new ArrayList<>();
        for (int i = 0; i < changes.size(); i++) {
            Change change = changes.get(i);
            String breaks =
                    String.join("\n", promise.breaks(Listing.parse(before.get(i).toString()), after.get(i)));
            tests.add(dynamicTest(change.before() + " -> " + change.after(), () -> {
                assertThat(breaks).contains(change.expected());
                assertEquals(change.expected().isEmpty(), breaks.isEmpty(), breaks);
            }));
        }
        return tests.stream();
    }

    private static List<Change> changes(String resource) throws IOException {
        try (InputStream in = ComparisonTest.class.getResourceAsStream(resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(" *\\| *", -1))
                    .map(parts -> new Change(parts[0], parts[1], parts[2]))
                    .toList();
        }
    }

    /** Compiles each declaration of a public type {@code T} into a package of its own, and lists it. */
    private List<Listing> list(List<String> declarations, String version, Function<Class<?>, Listing> lister)
            throws Exception {
        Path classes = directory.resolve(version);
        Path library = Path.of(
                Since.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        List<String> arguments =
                new ArrayList<>(List.of("-proc:none", "-cp", library.toString(), "-d", classes.toString()));
        for (int i = 0; i < declarations.size(); i++) {
            Path source = Files.createDirectories(classes.resolve("case" + i)).resolve("T.java");
            Files.writeString(
                    source,
                    "package io.rondo.case" + i + "; import io.rondo.base.wire.*; import java.lang.annotation.*;"
                            + " import java.util.*; "
                            + declarations.get(i).replaceFirst("^(@\\w+\\(\\S+\\) )?", "$0public "));
            arguments.add(source.toString());
        }
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)));
        List<Listing> listings = new ArrayList<>();
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            for (int i = 0; i < declarations.size(); i++) {
                listings.add(lister.apply(loader.loadClass("io.rondo.case" + i + ".T")));
            }
        }
        return listings;
    }

    @Test
    void anAdditionFailsUntilItIsAppended() throws IOException {
        ReleasedList list = released(Promise.PROGRAMS, "jobs\n  list\n");
        Listing present = Listing.parse("jobs\n  list\n  kill\nring\n  status\n");

        assertThatThrownBy(() -> list.check(present, false))
                .hasMessageContaining("jobs: kill\nring\n")
                .hasMessageContaining("-Drondo.append-released=true");
        list.check(present, true);

        assertEquals("jobs\n  kill\n  list\nring\n  status\n", Files.readString(list.file()));
        list.check(present, false);
    }

    @Test
    void appendingNeverDropsALine() throws IOException {
        ReleasedList list = released(Promise.PROGRAMS, "jobs\n  list\n");

        assertThatThrownBy(() -> list.check(Listing.parse("jobs\n  ls\n"), true))
                .hasMessageContaining(Promise.PROGRAMS.text())
                .hasMessageContaining("jobs: gone or changed: list");

        assertEquals("jobs\n  list\n", Files.readString(list.file()));
    }

    @Test
    void storedFieldsAreAppendedAtTheEndAlone() throws IOException {
        ReleasedList list = released(Promise.DATA, "T\n  int b\n");

        assertThatThrownBy(() -> list.check(Listing.parse("T\n  int a\n  int b\n"), true))
                .hasMessageContaining("T: number 1 was int b, and is int a");
        list.check(Listing.parse("T\n  int b\n  int a\n"), true);

        assertEquals("T\n  int b\n  int a\n", Files.readString(list.file()));
    }

    private ReleasedList released(Promise promise, String text) throws IOException {
        return new ReleasedList(Files.writeString(directory.resolve("list.txt"), text), promise);
    }

    @Test
    void aJsonFieldMayNeitherGoNorChangeItsType() throws IOException {
        Listing before = fields("{'jobs':[{'id':'j1','tasks':2}],'next':[],'counters':{'a':1}}");
        Listing after = fields("{'jobs':[{'tasks':'2'}],'next':[1],'counters':{'b':1}}");

        assertEquals(
                List.of("list: gone or changed: jobs[].id: string", "list: gone or changed: jobs[].tasks: number"),
                Promise.PROGRAMS.breaks(before, after));
    }

    private static Listing fields(String json) throws IOException {
        Listing listing = new Listing();
        JsonFields.add(listing, "list", new ObjectMapper().readTree(json.replace('\'', '"')));
        return listing;
    }

    @Test
    void errorCodesAreFoundHoweverTheyArePassed() {
        MainSource source = new MainSource("T", """
                class T {
                    static final String LATE = "too-late";
                    record Failed(ErrorKind kind, String code, String message) {}
                    void retry(String code, String message) { throw new Failed(ErrorKind.RETRYABLE, code, message); }
                    void run(boolean full, String path) {
                        retry(LATE, "The path " + path + " is late.");
                        log("no-code", "Not an error.");
                        new Failed(ErrorKind.RESOURCE, full ? ErrorCode.NO_SPACE : "no-disk", full ? "Full." : "Gone.");
                    }
                }
                """);

        assertEquals(
                List.of(
                        new Site("too-late", ErrorKind.RETRYABLE),
                        new Site("no-space", ErrorKind.RESOURCE),
                        new Site("no-disk", ErrorKind.RESOURCE)),
                ErrorSites.in(List.of(source)));
    }
}
