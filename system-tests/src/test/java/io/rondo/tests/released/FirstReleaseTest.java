package io.rondo.tests.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.Settings;
import io.rondo.client.JobFailed;
import io.rondo.client.Rondo;
import io.rondo.engine.planned.job.JobClassLoader;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Programs that were built against release d0439ca give the results that it gives. */
@Tag("full")
class FirstReleaseTest {
    private static final Path SOURCES = Path.of("src/test/resources/first-release");
    private static final String TODAY = System.getProperty("java.class.path");

    /** What was public only for that release's engine: classes, and members of the classes of steps. */
    private static final List<String> INTERNALS = List.of(
            "Plan$Branch",
            "Plan$Destination",
            "Plan$MapperSource",
            "Plan#branches",
            "Plan#destinations",
            "Plan#new",
            "Plan#shuffled",
            "io.OutputStorage",
            "io.Split",
            "io.Storage",
            "local.Lent",
            "local.LocalShuffle",
            "plan.JobPlan",
            "plan.Plans");

    @TempDir
    static Path directory;

    @TempDir
    Path outputs;

    private static FirstRelease release;
    private static List<Path> old;
    private static List<Path> compiledAgain;
    private static Rondo embedded;

    @BeforeAll
    static void build() throws Exception {
        release = FirstRelease.unpack(Files.createDirectory(directory.resolve("release")));
        List<Path> library = List.of(SOURCES.resolve("Formats.java"));
        List<Path> programs = new ArrayList<>(release.examples());
        programs.add(SOURCES.resolve("Programs.java"));
        Path newLibrary = release.jar("new-library", TODAY, library);
        compiledAgain = List.of(release.jar("new-jobs", TODAY + File.pathSeparator + newLibrary, programs), newLibrary);
        programs.add(SOURCES.resolve("Binaries.java"));
        Path oldLibrary = release.jar("old-library", release.api().toString(), library);
        old = List.of(release.jar("old-jobs", release.api() + File.pathSeparator + oldLibrary, programs), oldLibrary);
        writeInputs();
        embedded = Rondo.embedded();
    }

    private static void writeInputs() throws Exception {
        lines("text", 500, i -> "doc" + i % 7 + "\tw" + i % 97 + " v" + i % 13);
        lines("readings", 90, i -> "s" + i % 9 + "," + (20240101 + i / 9) + "," + i % 31);
        lines("customers", 50, i -> i + "\tname" + i);
        lines("orders", 100, i -> i % 60 + "\torder" + i);
        try (var out = new GZIPOutputStream(Files.newOutputStream(directory.resolve("fields.gz")))) {
            out.write("w1;zwölf;w1;".repeat(30).getBytes(StandardCharsets.UTF_8));
        }
        Files.write(
                directory.resolve("rows"),
                release.run(old, "first.TeraGen", 1, "300", "out").get("part-m-00000"));
        Files.write(
                directory.resolve("sorted"),
                release.run(old, "first.TeraSort", 1, arguments("@rows OUT", "out"))
                        .get("part-r-00000"));
    }

    private static void lines(String name, int count, IntFunction<String> line) throws IOException {
        Files.write(
                directory.resolve(name),
                IntStream.range(0, count).mapToObj(line).toList());
    }

    @AfterAll
    static void stop() {
        if (embedded != null) {
            embedded.close();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "first.WordCount, @text OUT, false",
        "first.WordCountBytes, @text OUT, false",
        "first.WordCountGroups, @text OUT, false",
        "first.Grep, @text OUT w1., false",
        "first.TeraGen, 300 OUT, true",
        "first.TeraSort, @rows OUT, true",
        "first.TeraValidate, @sorted OUT, false",
        "first.InvertedIndex, @text OUT, false",
        "first.SecondarySort, @readings OUT, false",
        "first.Join, @customers @orders OUT, false",
        "first.Pi, 2 1000 OUT, false",
        "first.Sleep, 1 1 OUT, false",
        "jobs.Programs$OwnFormats, @fields.gz @text OUT, false",
        "jobs.Programs$OwnCompression, @text OUT, false",
        "jobs.Programs$Getters, OUT, false",
        "jobs.Programs$OwnParts, @fields.gz OUT, false",
        "jobs.Programs$Copy, @text OUT, true"
    })
    void aProgramRunsAsABinaryAndCompiledAgain(String program, String words, boolean ordered) throws Exception {
        assertSameResult(embedded, old, program, words, ordered);
        assertSameResult(embedded, compiledAgain, program, words, ordered);
    }

    @ParameterizedTest
    @CsvSource({
        "ChoicesInPlace, @text OUT, true",
        "SortedByOffset, @text OUT, true",
        "MethodReferences, OUT, false",
        "ReducerOfShuffle, @text OUT, false",
        "Coded, OUT, true"
    })
    void aBinaryKeepsTheRulesOfItsRelease(String program, String words, boolean ordered) throws Exception {
        assertSameResult(embedded, old, "jobs.Binaries$" + program, words, ordered);
    }

    @Test
    @Tag("smoke")
    void programAndLibraryMayBeOfDifferentReleases() throws Exception {
        for (List<Path> jars :
                List.of(List.of(old.get(0), compiledAgain.get(1)), List.of(compiledAgain.get(0), old.get(1)))) {
            assertSameResult(embedded, jars, "jobs.Programs$OwnFormats", "@fields.gz @text OUT", false);
        }
    }

    @Test
    void aJarThatContainsItsApiRuns() throws Exception {
        List<Path> jars = List.of(old.get(0), old.get(1), release.api());
        assertSameResult(embedded, jars, "jobs.Binaries$Coded", "OUT", true);
    }

    @Test
    void aBinaryRunsInTaskProcesses(@TempDir Path data) throws Exception {
        var settings = new MiniClusterSettings(data, false, 1, 1, 1, Settings.of(Map.of()));
        try (ProcessCluster cluster = ProcessCluster.start(settings);
                Rondo rondo = Rondo.connect(cluster.addresses())) {
            assertSameResult(rondo, old, "jobs.Programs$OwnFormats", "@fields.gz @text OUT", false);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "InternalsInDefine, method java.util.List io.rondo.api.Plan.branches()",
        "InternalsInTask, class io.rondo.api.local.Lent"
    })
    void aJarThatCannotLinkIsToldWhatToDo(String program, String missing) {
        String out = outputs.resolve("out").toString();
        String message = assertThrows(JobFailed.class, () -> run(embedded, old, "jobs.Binaries$" + program, out))
                .getMessage();
        assertTrue(message.contains(missing + ", which this version of Rondo does not have. Compile the job"), message);
    }

    @Test
    void allMembersLinkExceptTheEnginesOwn() throws Exception {
        Map<String, String> probes = writeProbes();
        Set<String> unlinked = new TreeSet<>();
        try (var loader =
                new JobClassLoader(List.of(outputs.toUri().toURL()), getClass().getClassLoader())) {
            for (Map.Entry<String, String> probe : probes.entrySet()) {
                try {
                    loader.loadClass(probe.getKey()).getMethod("use").invoke(null);
                } catch (InvocationTargetException e) {
                    if (e.getCause() instanceof LinkageError) { // other exceptions come from the null arguments
                        String member = probe.getValue();
                        unlinked.add(INTERNALS.stream()
                                .filter(member::startsWith)
                                .findFirst()
                                .orElse(member + ": " + e.getCause()));
                    }
                }
            }
        }
        assertEquals(new TreeSet<>(INTERNALS), unlinked);
    }

    /** Returns the member that each probe uses, by the probe's name. */
    private Map<String, String> writeProbes() throws Exception {
        Map<String, String> probes = new TreeMap<>();
        try (URLClassLoader loader = release.loader(List.of());
                JarFile api = new JarFile(release.api().toFile())) {
            for (JarEntry entry : api.stream()
                    .filter(each -> each.getName().endsWith(".class"))
                    .toList()) {
                Class<?> type =
                        loader.loadClass(entry.getName().replace(".class", "").replace('/', '.'));
                for (Member member :
                        Modifier.isPublic(type.getModifiers()) ? MemberProbe.membersOf(type) : List.<Member>of()) {
                    String name = "Probe" + probes.size();
                    Files.write(outputs.resolve(name + ".class"), MemberProbe.of(name, type, member));
                    probes.put(
                            name,
                            type.getName().substring("io.rondo.api.".length()) + "#"
                                    + (member instanceof Constructor<?> ? "new" : member.getName())
                                    + member.toString().replaceFirst("^[^(]*", ""));
                }
            }
        }
        return probes;
    }

    /** Which part file a key goes to is not promised, and the order only if the program decides it. */
    private void assertSameResult(Rondo rondo, List<Path> jars, String program, String words, boolean ordered)
            throws Exception {
        Path out = Files.createTempDirectory(outputs, "run").resolve("out");
        run(
                rondo,
                jars,
                program,
                Arrays.stream(arguments(words, out.toString()))
                        .map(word -> word.startsWith("/") ? "file:" + word : word)
                        .toArray(String[]::new));
        Map<String, byte[]> actual = new TreeMap<>();
        for (Path file : FirstRelease.files(out)) {
            if (file.getFileName().toString().startsWith("part-")) {
                actual.put(file.getFileName().toString(), Files.readAllBytes(file));
            }
        }
        Map<String, byte[]> expected = release.run(old, program, 2, arguments(words, "out"));
        assertEquals(records(expected, ordered), records(actual, ordered));
        assertEquals(reducers(expected), reducers(actual));
    }

    private static void run(Rondo rondo, List<Path> jars, String program, String... arguments) throws Exception {
        try (LoadedProgram loaded = LoadedProgram.load(jars, program)) {
            rondo.jars(jars.toArray(Path[]::new))
                    .setting("rondo.reducers", "2")
                    .setting("rondo.max-attempts", "1")
                    .run(loaded.program().getClass(), arguments);
        }
    }

    /** A word with {@code @} names an input. */
    private static String[] arguments(String words, String output) {
        return Arrays.stream(words.split(" "))
                .map(word -> word.startsWith("@")
                        ? directory.resolve(word.substring(1)).toString()
                        : word.replace("OUT", output))
                .toArray(String[]::new);
    }

    private static List<String> records(Map<String, byte[]> parts, boolean ordered) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (Map.Entry<String, byte[]> part : parts.entrySet()) {
            InputStream in = new ByteArrayInputStream(part.getValue());
            (part.getKey().endsWith(".gz") ? new GZIPInputStream(in) : in).transferTo(all);
        }
        Stream<String> lines = all.toString(StandardCharsets.ISO_8859_1).lines();
        return (ordered ? lines : lines.sorted()).toList();
    }

    private static List<String> reducers(Map<String, byte[]> parts) {
        return parts.keySet().stream()
                .filter(name -> name.startsWith("part-r-"))
                .toList();
    }
}
