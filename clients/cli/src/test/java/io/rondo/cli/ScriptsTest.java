package io.rondo.cli;

import static io.rondo.testing.Conditions.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.base.config.Settings;
import io.rondo.command.Command;
import io.rondo.command.ExitCode;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ThreadCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The output of commands for scripts, with programs that print too. */
@Tag("slow")
class ScriptsTest {
    @TempDir
    static Path directory;

    private static ThreadCluster cluster;
    private static Path jar;

    private final List<String> lines = new ArrayList<>();

    /** Prints in every method, and fails at the line "fail". */
    public static final class Talkative implements Program {
        @Override
        public void define(Plan plan, Args args) {
            System.out.println("defined");
            plan.read(Text.lines(args.get(0)))
                    .map(Lines.class)
                    .fold(Long::sum)
                    .reducers(1)
                    .write(Text.table(args.get(1)));
        }
    }

    static final class Lines implements Mapper<Long, String, String, Long> {
        private TaskContext context;

        @Override
        public void setup(TaskContext given) {
            context = given;
        }

        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            System.out.println("mapped");
            context.counter("my.lines", "all").add(1);
            if (line.equals("fail")) {
                throw new IllegalStateException("as told");
            }
            out.emit(line, 1L);
        }
    }

    public static final class Labels implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).map(Label.class).write(Text.table(args.get(1)));
        }
    }

    static final class Label implements Mapper<Long, String, String, String> {
        private String label;

        @Override
        public void setup(TaskContext context) throws IOException {
            label = Files.readString(context.file("label"));
        }

        @Override
        public void map(Long offset, String line, Emitter<String, String> out) {
            out.emit(line, label);
        }
    }

    @BeforeAll
    static void start() throws IOException {
        cluster = ThreadCluster.start(
                new MiniClusterSettings(directory.resolve("cluster"), false, 1, 1, 1, Settings.of(Map.of())));
        jar = directory.resolve("program.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (Class<?> type :
                    List.of(ScriptsTest.class, Talkative.class, Lines.class, Unruly.class, Labels.class, Label.class)) {
                String name = type.getName().replace('.', '/') + ".class";
                out.putNextEntry(new JarEntry(name));
                try (InputStream in = type.getClassLoader().getResourceAsStream(name)) {
                    in.transferTo(out);
                }
            }
        }
        Files.writeString(directory.resolve("good"), "a\nb\na\n");
        Files.writeString(directory.resolve("bad"), "a\nfail\n");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private void assertExit(ExitCode expected, Command command, String... words) {
        assertEquals(expected, run(command, words), lines::toString);
    }

    private void assertJobsExit(ExitCode expected, String... words) {
        List<String> all = new ArrayList<>(List.of("--cluster", cluster.addresses(), "--json"));
        all.addAll(List.of(words));
        assertExit(expected, new JobsCommand(), all.toArray(String[]::new));
    }

    private ExitCode run(Command command, String... words) {
        PrintStream before = System.out;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        System.setOut(new PrintStream(out, true, UTF_8));
        try {
            return command.execute(words);
        } finally {
            System.setOut(before);
            lines.clear();
            lines.addAll(out.toString(UTF_8).lines().toList());
        }
    }

    private void assertOneDocument(String part) {
        assertEquals(1, lines.size(), lines::toString);
        assertTrue(
                lines.get(0).startsWith("{")
                        && lines.get(0).endsWith("}")
                        && lines.get(0).contains(part),
                lines.get(0));
    }

    @Test
    void aSideFileMayBeInTheStoreAndHaveAnotherName() throws IOException {
        Settings named = Settings.of(Map.of("rondo.cluster", cluster.addresses()));
        try (var remote = ClusterCommand.openStore(named);
                var file = remote.store().create("/label", false)) {
            file.write(new byte[] {'x'}, 0, 1);
        }
        Path local = Files.writeString(directory.resolve("a #b"), "x");
        Path output = directory.resolve("labelled");
        for (String file : List.of("rondo:/label", "rondo:/label#label", local + "#label", local.toUri() + "#label")) {
            assertExit(ExitCode.SUCCEEDED, new SubmitCommand(), labels(file, "file:" + output));
            assertEquals("a\tx\nb\tx\na\tx\n", Files.readString(output.resolve("part-m-00000")));
            assertEquals(0, Files.size(output.resolve("_SUCCESS")));
        }
        assertExit(ExitCode.SUCCEEDED, new SubmitCommand(), labels("rondo:/label," + local, "rondo:/labelled"));
        try (var remote = ClusterCommand.openStore(named)) {
            assertEquals(
                    0, remote.store().status("/labelled/_SUCCESS").orElseThrow().length());
        }

        Map<String, String> refusals =
                Map.of("rondo:/none", "does not exist", local + "#../a", "without a slash", "rondo:/", "a directory");
        refusals.forEach((file, cause) -> {
            assertExit(ExitCode.BAD_USE, new SubmitCommand(), labels(file, "rondo:/labelled"));
            assertOneDocument(cause);
        });
        assertExit(ExitCode.BAD_USE, new SubmitCommand(), "--json", "--files", "rondo:/label", jar.toString());
        assertOneDocument("no cluster is named");
    }

    private static String[] labels(String files, String output) {
        return new String[] {
            "--json",
            "--overwrite",
            "--cluster",
            cluster.addresses(),
            "--files",
            files,
            jar.toString(),
            Labels.class.getName(),
            "file:" + directory + "/good",
            output
        };
    }

    @Test
    void aJobInThisProcessPrintsOneDocument() throws IOException {
        Path output = directory.resolve("out");
        String[] submit = {
            "--json",
            "-Drondo.success-list=true",
            jar.toString(),
            Talkative.class.getName(),
            directory + "/good",
            output.toString()
        };
        assertExit(ExitCode.SUCCEEDED, new SubmitCommand(), submit);
        assertOneDocument("\"my.lines.all\":3");
        assertTrue(Files.readString(output.resolve("_SUCCESS")).contains("\"my.lines.all\": 3"), "counted by maps");
        assertExit(ExitCode.BAD_USE, new SubmitCommand(), submit);
        assertOneDocument("\"code\":\"output-exists\"");
    }

    @Test
    void aSourceFileRunsOnAClusterAndItsErrorsAreADocument() throws IOException {
        Path source = Files.writeString(directory.resolve("Shout.java"), """
                import io.rondo.api.*;
                class Shout implements Program {
                    public void define(Plan plan, Args args) {
                        plan.read(Text.lines(args.get(0))).map(line -> line + "!").write(Text.table(args.get(1)));
                    }
                }
                """);
        Path output = directory.resolve("of-source");
        String[] submit = {
            "--json",
            "--cluster",
            cluster.addresses(),
            source.toString(),
            "file:" + directory + "/good",
            "file:" + output
        };
        assertExit(ExitCode.SUCCEEDED, new SubmitCommand(), submit);
        assertEquals(List.of("0\ta!", "2\tb!", "4\ta!"), Files.readAllLines(output.resolve("part-m-00000")));
        Files.writeString(source, "class Shout {");
        assertExit(ExitCode.BAD_USE, new SubmitCommand(), submit);
        assertOneDocument("\"code\":\"compile-failed\",\"message\":\"" + source + ":1: error: ");
    }

    @Test
    @Timeout(120)
    void aJobWaitsInAQueueFromAFileUntilItsLimitIsRaised() throws Exception {
        Path file = Files.writeString(
                directory.resolve("queues"),
                "\uFEFF# ours\r\n\nnight share=2 limit=0 # closed\nother submitters=somebody-else\n");
        assertJobsExit(ExitCode.SUCCEEDED, "queue", "load", file.toString());
        assertOneDocument("\"queue\":\"night\",\"share\":2,\"limit\":0");
        assertEquals(ExitCode.BAD_USE, submitTo("nite"));
        assertOneDocument("no-such-queue");
        assertEquals(ExitCode.BAD_USE, submitTo("other"));
        assertOneDocument("access-denied");
        assertEquals(ExitCode.SUCCEEDED, submitTo("night"));
        String job = lines.get(0).replaceAll(".*\"(j\\d+-\\d+)\".*", "$1");

        until("the job says why it waits", () -> {
            run(new JobsCommand(), "--cluster", cluster.addresses(), "list");
            return lines.contains("  waits for its queue: night has a limit of 0 slots");
        });
        assertJobsExit(ExitCode.SUCCEEDED, "show", job);
        assertOneDocument("\"reason\":\"QUEUE_LIMIT\"");
        assertJobsExit(ExitCode.BAD_USE, "queue", "remove", "night");
        assertJobsExit(ExitCode.SUCCEEDED, "queue", "set", "night", "limit=1");
        assertJobsExit(ExitCode.SUCCEEDED, "wait", job);
        assertJobsExit(ExitCode.SUCCEEDED, "queue", "remove", "night");
        assertJobsExit(ExitCode.BAD_USE, "queue", "remove", "night");
    }

    private ExitCode submitTo(String queue) {
        return run(
                new SubmitCommand(),
                "--cluster",
                cluster.addresses(),
                "--json",
                "--detach",
                "--queue",
                queue,
                jar.toString(),
                Talkative.class.getName(),
                "file:" + directory + "/good",
                "rondo:/queued");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a",
                "share=2",
                "b shares=2",
                "b share=0",
                "b limit=-1",
                "b limit=50%",
                "b limit=1 limit=2",
                "b priority=101",
                "b submitters=",
                "user.ann submitters=eve"
            })
    void aBadLineOfQueuesIsRefusedWithItsNumber(String bad) throws IOException {
        Path file = Files.writeString(directory.resolve("bad-queues"), "a\n" + bad);
        assertJobsExit(ExitCode.BAD_USE, "queue", "load", file.toString());
        assertOneDocument("bad-queues, line 2: ");
    }

    @Test
    void aJobInThisProcessIgnoresItsQueue() {
        assertExit(
                ExitCode.SUCCEEDED,
                new SubmitCommand(),
                "--queue",
                "night",
                jar.toString(),
                Talkative.class.getName(),
                directory + "/good",
                directory + "/unqueued");
    }

    @Test
    void aRefusalIsOneDocumentToo() {
        assertExit(ExitCode.BAD_USE, new SubmitCommand(), "--json", "--jsn", "x");
        assertOneDocument("--jsn");
        assertExit(ExitCode.BAD_USE, new SubmitCommand(), "--json", "--detach", jar.toString(), "X");
        assertOneDocument("\"exitCode\":2");
        assertExit(
                ExitCode.BAD_USE,
                new SubmitCommand(),
                "--json",
                jar.toString(),
                Talkative.class.getName(),
                "/gone",
                directory + "/o");
        assertOneDocument("\"code\":\"input-missing\"");
        assertJobsExit(ExitCode.BAD_USE, "wait", "j77-1");
        assertOneDocument("\"state\":\"REFUSED\"");
    }

    /** JAR, PROGRAM, IN and OUT stand for valid ones; a program that prints and fails is in the way of the document. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            JAR PROGRAM /gone OUT                              | input-missing
            JAR PROGRAM IN/x OUT                               | input-missing
            JAR PROGRAM /x{ OUT                                | bad-pattern
            JAR PROGRAM IN IN                                  | output-exists
            JAR PROGRAM IN                                     | argument
            JAR PROGRAM                                        | argument
            JAR my.Missing IN OUT                              | my.Missing
            JAR java.lang.String IN OUT                        | java.lang.String
            gone.jar PROGRAM IN OUT                            | gone.jar
            IN PROGRAM IN OUT                                  | jar
            --libjars gone.jar JAR PROGRAM IN OUT              | gone.jar
            --libjars lib/*.jar JAR PROGRAM IN OUT             | Name each file itself
            --libjars / JAR PROGRAM IN OUT                     | Name each jar itself
            --files /gone JAR PROGRAM IN OUT                   | /gone
            -D rondo.reducers=many JAR PROGRAM IN OUT          | rondo.reducers
            -D rondo.no-such=1 JAR PROGRAM IN OUT              | rondo.no-such
            -D =1 JAR PROGRAM IN OUT                           | =1
            --cluster nowhere JAR PROGRAM IN OUT               | nowhere
            --cluster h:99999 JAR PROGRAM IN OUT               | 99999
            --overwrite JAR PROGRAM IN OUT total               | does not use its argument total
            JAR PROGRAM ftp://h/in OUT                         | ftp
            """)
    void eachWrongUseGivesOneDocumentThatNamesIt(String given, String named) {
        Map<String, String> valid = Map.of(
                "JAR",
                jar.toString(),
                "PROGRAM",
                Talkative.class.getName(),
                "IN",
                directory + "/good",
                "OUT",
                directory + "/never");
        String[] words = Stream.of(("--json " + given).split(" "))
                .map(word -> valid.getOrDefault(word, word))
                .toArray(String[]::new);
        assertExit(ExitCode.BAD_USE, new SubmitCommand(), words);
        assertOneDocument(named);
        assertTrue(Files.notExists(directory.resolve("never")));
    }

    @Test
    void anOptionAfterTheProgramIsRefusedIfTheProgramDoesNotUseIt() {
        String[] words = {"--json", jar.toString(), Talkative.class.getName(), directory + "/good", directory + "/o", ""
        };
        for (String option : List.of("--overwrite", "--cluster=h:1", "-Drondo.reducers=2", "-D")) {
            words[words.length - 1] = option;
            assertExit(ExitCode.BAD_USE, new SubmitCommand(), words);
            assertOneDocument("does not use its argument " + option);
        }
        assertTrue(Files.notExists(directory.resolve("o")));
    }

    @Test
    void aSettingMayFollowItsOptionWithoutASpace() {
        assertExit(
                ExitCode.BAD_USE,
                new SubmitCommand(),
                "--json",
                "-Drondo.reducers=-3",
                jar.toString(),
                Talkative.class.getName());
        assertOneDocument("rondo.reducers must be");
        assertExit(ExitCode.BAD_USE, new JobsCommand(), "--json", "--cluster=h:1", "-Drondo.timeout=x=y", "list");
        assertOneDocument("There is no setting rondo.timeout.");
        assertExit(ExitCode.BAD_USE, new SubmitCommand(), "--json", "--rondo.reducers=3", jar.toString());
        assertOneDocument("Settings are given as -D rondo.reducers=VALUE.");
    }

    private String detach(String input, String output) {
        assertExit(
                ExitCode.SUCCEEDED,
                new SubmitCommand(),
                "--cluster",
                cluster.addresses(),
                "--detach",
                jar.toString(),
                Talkative.class.getName(),
                "file:" + directory + "/" + input,
                "rondo:/" + output);
        return lines.get(lines.size() - 1);
    }

    @Test
    void aDetachedJobRunsOnAndCanBeAwaited() {
        String good = detach("good", "good");
        assertJobsExit(ExitCode.SUCCEEDED, "wait", good);
        assertOneDocument("\"outputs\":[\"rondo:/good\"]");
        String bad = detach("bad", "bad");
        assertJobsExit(ExitCode.FAILED, "wait", bad);
        assertOneDocument("as told");
        assertJobsExit(ExitCode.SUCCEEDED, "list");
        assertOneDocument(good);
        assertOneDocument("\"outputs\":[\"rondo:/good\"]");
        assertJobsExit(ExitCode.SUCCEEDED, "list", "--state", "succeeded", "--last", "1");
        assertOneDocument(good);
        assertJobsExit(ExitCode.SUCCEEDED, "list", "--user", "nobody at all");
        assertOneDocument("\"jobs\":[]");
        assertJobsExit(ExitCode.BAD_USE, "list", "--state", "done");
        assertJobsExit(ExitCode.SUCCEEDED, "why", good);
        assertOneDocument("The longest stage is ");
        assertJobsExit(ExitCode.SUCCEEDED, "show", bad);
        assertOneDocument("\"attempts\":[{");
        assertExit(ExitCode.SUCCEEDED, new JobsCommand(), "--cluster", cluster.addresses(), "show", bad);
        assertTrue(lines.contains("code:      user-code-failed"), lines.toString());
        assertJobsExit(ExitCode.SUCCEEDED, "workers");
        assertOneDocument("\"slots\":");
    }

    @Test
    void whatTurnsOutUnusableWhileTheJobRunsIsBadUse() throws IOException {
        String plain =
                Files.writeString(directory.resolve("plain.gz"), "text\n").toString();
        String program = Talkative.class.getName();
        assertExit(ExitCode.BAD_USE, new SubmitCommand(), "--json", jar.toString(), program, plain, plain + ".out");
        assertOneDocument("file-corrupt");
        for (String output : List.of(plain + "/o", plain + "/deeper/o", "/proc/x")) {
            assertExit(
                    ExitCode.BAD_USE,
                    new SubmitCommand(),
                    "--json",
                    jar.toString(),
                    program,
                    directory + "/good",
                    output);
            assertOneDocument("output-unusable");
        }
    }

    @Test
    void aRefusedInputIsToldWithoutAClassName() throws IOException {
        String archive = Files.writeString(directory.resolve("a.tgz"), "x").toString();
        assertExit(
                ExitCode.BAD_USE,
                new SubmitCommand(),
                "--json",
                jar.toString(),
                Talkative.class.getName(),
                archive,
                archive + ".out");
        assertOneDocument("\"message\":\"The file ");
    }

    @Test
    void settingsShowsWhatItIsGiven() {
        assertExit(ExitCode.SUCCEEDED, new SettingsCommand(), "-Drondo.reducers=27");
        assertTrue(lines.stream().anyMatch(line -> line.matches("rondo.reducers +27 .*")), lines::toString);
    }

    /** Writes past System.out, and ends its process in the way that its argument says. */
    public static final class Unruly implements Program {
        @Override
        public void define(Plan plan, Args args) throws Exception {
            new ProcessBuilder("echo", "from a child").inheritIO().start().waitFor();
            if (args.get(0).equals("exit")) {
                System.exit(0);
            }
            new ProcessBuilder("bash", "-c", "kill " + ProcessHandle.current().pid()).start();
            Thread.currentThread().join();
        }
    }

    @Tag("full")
    @Test
    void anEscapeSequenceDoesNotReachStandardError() throws Exception {
        String script = ". ../../bin/lib/launch.sh; find_java; client_flags; classpath=$0; run \"$@\"";
        String classPath = System.getProperty("java.class.path");
        Process process = new ProcessBuilder(
                        "bash", "-c", script, classPath, SubmitCommand.class.getName(), "a\033[2J.jar")
                .start();
        String errors = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(2, process.waitFor());
        assertTrue(errors.contains("a\\u001b[2J.jar") && !errors.contains("\033"), errors);
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"exit, 2, program-exited", "signal, 130, INTERRUPTED"})
    void aProcessThatEndsEarlyPrintsOneDocument(String how, int code, String part) throws Exception {
        String script =
                ". ../../bin/lib/launch.sh; find_java; client_flags; reserve_standard_output; classpath=$0; run \"$@\"";
        Process process = new ProcessBuilder(
                        "bash",
                        "-c",
                        script,
                        System.getProperty("java.class.path"),
                        SubmitCommand.class.getName(),
                        "--json",
                        jar.toString(),
                        Unruly.class.getName(),
                        how)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        lines.addAll(process.inputReader().lines().toList());
        assertEquals(code, process.waitFor());
        assertOneDocument(part);
    }
}
