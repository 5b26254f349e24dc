package io.rondo.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.rondo.api.Program;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.tests.faults.TestSources;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Compiles and runs the programs of the README and the guide, exactly as the pages show them. */
class GuideTest {
    /** A file that the reader is told to save: its name, and the fenced block that follows. */
    private static final Pattern FILE = Pattern.compile("as\\s`(?:[^`]*/)?([\\w.]+)`:\n\n```\\w+\n([^`]*)```");

    /** A command that runs a source file: the program's class, and its arguments. */
    private static final String SUBMIT = "bin/submit (?:--engine spark )?(\\w+)\\.java (.+)\n";

    /** Such a command, the one that prints its output, and the output that the page promises. */
    private static final Pattern SESSION = Pattern.compile(SUBMIT + "\\$ (cat|sort) \\S+\n([^`]*)```");

    @TempDir
    static Path directory;

    private static String readme;
    private static String guide;
    private static URLClassLoader loader;

    @BeforeAll
    static void saveAndCompile() throws IOException {
        readme = Files.readString(TestSources.root().resolve("README.md"));
        StringBuilder pages = new StringBuilder();
        try (Stream<Path> files = Files.list(TestSources.root().resolve("docs/guide"))) {
            for (Path page : files.sorted().toList()) {
                pages.append(Files.readString(page));
            }
        }
        guide = pages.toString();
        Files.writeString(directory.resolve("README.md"), readme);
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", System.getProperty("java.class.path")));
        for (MatchResult file : FILE.matcher(readme + guide).results().toList()) {
            Path saved = Files.writeString(directory.resolve(file.group(1)), file.group(2));
            if (file.group(1).endsWith(".java")) {
                arguments.add(saved.toString());
            }
        }
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        assertEquals(0, javac.run(System.out, System.err, arguments.toArray(String[]::new)));
        loader = new URLClassLoader(new URL[] {directory.toUri().toURL()}, GuideTest.class.getClassLoader());
    }

    @AfterAll
    static void close() throws IOException {
        loader.close();
    }

    @Test
    void theFirstProgramCountsTheWordsOfTheReadme() throws Exception {
        Map<String, Long> counted = run("WordCount", "README.md counts")
                .lines()
                .map(line -> line.split("\t"))
                .collect(Collectors.toMap(line -> line[0], line -> Long.valueOf(line[1])));
        assertEquals(
                Stream.of(readme.strip().split("\\s+"))
                        .collect(Collectors.groupingBy(word -> word, Collectors.counting())),
                counted);
    }

    @Test
    void theGuidesJobsWriteWhatThePageShows() throws Exception {
        List<MatchResult> sessions = SESSION.matcher(guide).results().toList();
        assertEquals(4, sessions.size());
        for (MatchResult session : sessions) {
            Stream<String> lines = run(session.group(1), session.group(2)).lines();
            assertEquals(
                    session.group(4).lines().toList(),
                    (session.group(3).equals("sort") ? lines.sorted() : lines).toList());
        }
    }

    @Test
    void theProjectsMainRunsTwiceWithItsLibraryAndResource() throws Exception {
        Path output = directory.resolve("by-country");
        Object arguments = new String[] {directory.resolve("cities.txt").toString(), output.toString()};
        for (int run = 0; run < 2; run++) {
            loader.loadClass("Visits").getMethod("main", String[].class).invoke(null, arguments);
            assertEquals("IT\t1\nNO\t2\n", Files.readString(output.resolve("part-r-00000")));
        }
    }

    @Test
    void theExamplesInTheJavadocRun() throws Exception {
        String program = "public class %s implements Program { public void define(Plan plan, Args args) { %s } }";
        compile("Grep", exampleOf("Program"));
        compile("Tidy", program.formatted("Tidy", exampleOf("Plan")));
        compile("Frequent", program.formatted("Frequent", exampleOf("Dataset")));
        Path input = Files.writeString(directory.resolve("lines.txt"), "a b\n \na\n");

        assertEquals("a b\na\n", run("Tidy", "lines.txt tidy"));
        assertEquals("a\t2\nb\t1\n", run("Frequent", "lines.txt all-words top-words"));
        Class<? extends Program> grep = loader.loadClass("Grep").asSubclass(Program.class);
        TestJob job = TestJob.of(grep, input, directory.resolve("found"), "b");
        assertEquals("a b\n", LocalJobRunner.run(job).text("main"));
    }

    private static String exampleOf(String type) throws IOException {
        Path api = TestSources.root().resolve("framework/api/src/main/java/io/rondo/api");
        String source = Files.readString(api.resolve(type + ".java"));
        int start = source.indexOf("<pre>{@code") + "<pre>{@code".length();
        return source.substring(start, source.indexOf("}</pre>")).replace("\n *", "\n");
    }

    private static void compile(String name, String code) throws IOException {
        Path file = Files.writeString(directory.resolve(name + ".java"), "import io.rondo.api.*;" + code);
        String classPath = System.getProperty("java.class.path");
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        assertEquals(0, javac.run(System.out, System.err, "-proc:none", "-cp", classPath, file.toString()));
    }

    @Test
    void theReadmesJobOnRecordsIsTheGuides() {
        String steps = readme.substring(readme.lastIndexOf("```java") + "```java".length(), readme.lastIndexOf("```"));
        assertTrue(guide.contains(steps.strip().indent(8)), steps);
    }

    @Test
    void theGuidesTestPasses() throws Exception {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(loader.loadClass("WarmestTest")))
                                .build(),
                        listener);
        assertEquals(
                List.of(),
                listener.getSummary().getFailures().stream()
                        .map(failure -> failure.getException())
                        .toList());
        assertTrue(listener.getSummary().getTestsSucceededCount() > 0);
    }

    private static String run(String name, String arguments) throws Exception {
        Class<? extends Program> program = loader.loadClass(name).asSubclass(Program.class);
        Object[] paths = Stream.of(arguments.split(" ")).map(directory::resolve).toArray();
        return LocalJobRunner.run(TestJob.of(program, paths)).text("main");
    }
}
