package io.rondo.engine.recorded.pipe;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.codec.ByteView;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.testing.Conditions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class PipeTest {
    /** More than pipes and queues hold. */
    private static final String MUCH = "a line of some thirty letters.\n".repeat(50_000);

    /** Starts a child, an orphan, and one outside of the group, and notes their ids and its directory. */
    private static final String FAMILY = "sleep 600 & a=$!; b=$(env -i sleep 600 >/dev/null & echo $!);"
            + " c=$(setsid sleep 600 >/dev/null & echo $!); echo $PWD $$ $a $b $c >NOTES.new; mv NOTES.new NOTES; ";

    /** Ends long before the processes of {@link #FAMILY} would end by themselves. */
    private static final Conditions.Wait CLEANUP = Conditions.within(Duration.ofMinutes(1));

    @TempDir
    Path directory;

    /** Its arguments are the command, the input and the output. */
    static final class Piped implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(1))).pipe(args.get(0)).write(Text.values(args.get(2)));
        }

        public static void main(String[] args) throws Exception {
            LocalJobRunner.run(new Piped(), 1, args);
        }
    }

    private Path input(String bytes) throws IOException {
        return Files.writeString(directory.resolve("in"), bytes, ISO_8859_1);
    }

    private LocalJobRunner.Result run(String input, Function<Dataset<Long, String>, Dataset<?, ?>> steps)
            throws Exception {
        String in = input(input).toString();
        String out = Files.createTempDirectory(directory, "run").resolve("out").toString();
        return LocalJobRunner.run(
                (plan, args) -> steps.apply(plan.read(Text.lines(in))).write(Text.values(out)), 2);
    }

    private String piped(String input, String command) throws Exception {
        return run(input, lines -> lines.pipe(command)).text("main");
    }

    private void assertFails(String input, Function<Dataset<Long, String>, Dataset<?, ?>> steps, String... parts) {
        Exception failure = assertThrows(Exception.class, () -> run(input, steps));
        String message = CommandFailed.behind(failure).orElse(failure).getMessage();
        for (String part : parts) {
            assertTrue(message.contains(part), message);
        }
    }

    @Test
    void commandsMayFollowEachOtherAndWriteMoreThanTheyRead() throws Exception {
        String doubled = run(MUCH, lines -> lines.pipe("sed p").pipe(List.of("tr", "a-z", "A-Z")))
                .text("main");
        assertEquals(MUCH.repeat(2).toUpperCase(Locale.ROOT), doubled);
    }

    @Test
    void aCommandMayWriteMuchBeforeItReads() throws Exception {
        assertTrue(piped(MUCH, "seq 200000; wc -l").endsWith("\n200000\n50000\n"));
    }

    @Test
    void bytesAndLongLinesPassUnchanged() throws Exception {
        String odd = "x\n\u00ff\u00fe\0x\n\n" + "\u00c3\u00a4".repeat(200_000) + "\n";
        Map<String, byte[]> files = run(odd, lines -> lines.pipe("cat")).files().get("main");
        assertArrayEquals(odd.getBytes(ISO_8859_1), files.values().iterator().next());
        assertEquals(
                "4\n",
                run("x\n", lines -> lines.map(line -> "a\rb\r").pipe("cat").map(String::length))
                        .text("main"));
        assertEquals("no end\n", piped("", "printf 'no end'"));
    }

    @Test
    void whatIsNoLineIsRefused() {
        assertFails("x\n", lines -> lines.map(line -> "a\nb").pipe("cat"), "line feed", "a\\nb");
        assertFails("x\n", lines -> lines.map(line -> (String) null).pipe("cat"), "null");
        assertFails("x\n", lines -> lines.map(line -> "\ud83d").pipe("cat"), "surrogate");
        assertFails("x\n", lines -> lines.map(line -> new int[1]).pipe("cat"), "cannot be written as text");
        assertThrows(IllegalPlan.class, () -> piped("", " "));
        assertThrows(IllegalPlan.class, () -> run("", lines -> lines.pipe(List.of())));
        assertThrows(IllegalPlan.class, () -> run("", lines -> lines.pipe("cat", Map.of("A=B", "c"))));
    }

    @Test
    void wordsAndVariablesAreNotReadByAShell() throws Exception {
        List<String> words = List.of("awk", "{ print $0, ENVIRON[\"WORD\"] }");
        assertEquals(
                "x $a 'b'\n",
                run("x\n", lines -> lines.pipe(words, Map.of("WORD", "$a 'b'"))).text("main"));
    }

    @Test
    void eachTaskCountsOnceAlsoBeforeASort() throws Exception {
        String counting = "awk '{ print; print \"reporter:counter:g,lines,1\" > \"/dev/stderr\" }'";
        LocalJobRunner.Result result =
                run("b\nc\na\n", lines -> lines.pipe(counting).sortedBy(line -> line));
        assertEquals("a\nb\nc\n", result.text("main"));
        assertEquals(3, result.counters().get("g.lines"));
    }

    @Test
    void shippedFilesAreFoundAndStayAsTheyAre() throws Exception {
        Path script = Files.writeString(directory.resolve("count.sh"), "#!/bin/sh\ncat; wc -c <large\n");
        Path large = Files.write(directory.resolve("large"), new byte[2_000_000]);
        TestJob job = TestJob.of(Piped.class, "count.sh", input("x\n"), directory.resolve("out"));
        assertEquals(
                "x\n2000000\n", LocalJobRunner.run(job.files(script, large)).text("main"));
        assertFalse(Files.isExecutable(script));
        assertTrue(Files.exists(large));
    }

    @Test
    void relativePathsAreThoseOfThisProcessButNewFilesAreTheCommandsOwn() throws Exception {
        assertEquals("pom.xml\n", piped("", "touch made-by-command; ls pom.xml"));
        assertFalse(Files.exists(Path.of("made-by-command")));
        assertTrue(Files.exists(Path.of("pom.xml")));
    }

    @Test
    void aFailureHasTheLastLinesOfStandardError() {
        assertFails(MUCH, lines -> lines.pipe("seq 12 >&2; printf last >&2; exit 3"), "code 3", "12\n    last");
        assertFails("x\n", lines -> lines.pipe("cat; kill -9 $$"), "signal 9");
        assertFails("x\n", lines -> lines.pipe("no-such-program"), "code 127", "--files");
        assertFails("x\n", lines -> lines.pipe(List.of("no-such-program")), "cannot start", "--files");
    }

    @Test
    void aCommandThatStopsReadingFailsAtAnySize() throws Exception {
        for (String input : List.of("x\ny\n", "x\n".repeat(3_000), "x\n".repeat(50_000), MUCH)) {
            assertFails(input, lines -> lines.pipe("head -1"), "`head -1` stopped reading");
        }
        assertEquals("x\n", piped("x\n", "head -1"));
        assertEquals("x\n", piped("x\ny\n", "head -1; cat /dev/stdin >/dev/null"));
        assertEquals("", piped("", "cat /dev/stdin"));
    }

    @Test
    void onlyASmallInputMayBeIgnored() throws Exception {
        assertEquals("done\n", piped("x\n", "echo done"));
        assertEquals("done\n", piped("x\n".repeat(60_000), "echo done"));
        assertFails("x\n".repeat(70_000), lines -> lines.pipe("echo done"), "stopped reading");
    }

    @Test
    void whatAChildPrintsAfterTheCommandsExitCounts() throws Exception {
        String afterExit = "while kill -0 $$ 2>/dev/null; do :; done; seq 50000";
        assertTrue(piped("x\n", "cat; (" + afterExit + ") &").endsWith("\n50000\n"));
    }

    @Test
    @Tag("full") // it waits for the child in vain
    void aChildThatKeepsTheOutputOpenFailsTheTask() throws Exception {
        assertFails("x\n", lines -> lines.pipe(family("cat")), "kept its standard output open");
        assertNothingIsLeft();
    }

    @Test
    @Tag("full") // it waits for the command in vain
    void aCommandThatClosesItsInputAndGoesOnIsKilled() throws Exception {
        assertFails(MUCH, lines -> lines.pipe(family("exec <&-; sleep 600")), "stopped reading");
        assertNothingIsLeft();
    }

    @Test
    void noProcessOutlivesItsCommandOrItsTask() throws Exception {
        assertEquals("x\n", piped("x\n", "exec 3>&1 >/dev/null; { " + family("} 3>&-; cat >&3")));
        assertNothingIsLeft();
        assertFails(MUCH, lines -> lines.pipe(family("cat")).map(line -> Integer.parseInt(line)), "For input string");
        assertNothingIsLeft();
    }

    @Test
    void anInterruptEndsACommandThatHangs() throws Exception {
        FutureTask<String> task = new FutureTask<>(() -> piped(MUCH, family("printf stuck >&2; sleep 600")));
        Thread thread = new Thread(task);
        thread.start();
        Conditions.until(
                "the command hangs",
                () -> RunningCommand.awaitedBy(thread).orElse("").endsWith("\n    stuck"));
        thread.interrupt();
        assertInstanceOf(
                CancellationException.class,
                assertThrows(ExecutionException.class, task::get).getCause());
        assertNothingIsLeft();
    }

    @Test
    @Tag("full")
    void noProcessOutlivesAJvmThatIsKilled() throws Exception {
        Process jvm = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Piped.class.getName(),
                        family("sleep 600"),
                        input(MUCH).toString(),
                        directory.resolve("out").toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        try {
            Conditions.until("the command runs", () -> Files.exists(directory.resolve("notes")));
        } finally {
            jvm.destroyForcibly();
        }
        assertNothingIsLeft();
    }

    @EnabledOnOs(OS.LINUX)
    @Test
    void noProcessOutlivesAJvmThatDiesBeforeItHasNamedTheCommandToItsWatchdog() throws Exception {
        Path own = Files.createDirectory(directory.resolve("command"));
        Watchdog watchdog = new Watchdog(own);
        try {
            watchdog.marked(new ProcessBuilder("/bin/sh", "-c", family("sleep 600")).directory(own.toFile()))
                    .start();
            Conditions.until("the command runs", () -> Files.exists(directory.resolve("notes")));
        } finally {
            watchdog.release();
        }
        assertNothingIsLeft();
    }

    @Test
    void aReturnStaysWithTheLineFeedAfterIt() throws Exception {
        String first = "x".repeat((1 << 16) - 3) + "\r";
        byte[] text = (first + "y\r\nz").getBytes(ISO_8859_1);
        WholeLines lines = new WholeLines(new ByteArrayInputStream(text), true);
        for (String expected : List.of(first, "y\r\n", "z")) {
            assertEquals(new ByteView(expected.getBytes(ISO_8859_1)), lines.read());
        }
    }

    private String family(String then) {
        return FAMILY.replace("NOTES", directory.resolve("notes").toString()) + then;
    }

    private void assertNothingIsLeft() throws IOException {
        Path notes = directory.resolve("notes");
        List<String> words = List.of(Files.readString(notes).trim().split(" "));
        assertEquals(5, words.size());
        for (String id : words.subList(1, words.size())) {
            // One that has died has no command, even if nobody has collected it.
            CLEANUP.until(
                    "process " + id + " has ended",
                    () -> ProcessHandle.of(Long.parseLong(id))
                            .flatMap(process -> process.info().command())
                            .isEmpty());
        }
        CLEANUP.until("the directory is gone", () -> !Files.exists(Path.of(words.get(0))));
        Files.delete(notes);
    }
}
