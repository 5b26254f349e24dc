package io.rondo.cli;

import static io.rondo.command.ExitCode.BAD_USE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rondo.testing.Conditions;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code bin/submit --watch} in a process of its own. */
class WatchTest extends DailyRuns {
    private static final String IN = "Text.lines(\"in\")";
    private static final String OUT = "Text.table(\"out\")";

    /** Each copy of the class notes its loader in a place that outlives it. */
    private static final String JOB = """
            import io.rondo.api.*;
            import java.lang.ref.*;
            import java.nio.file.*;
            import java.util.*;

            public class Job implements Program {
                static {
                    System.getProperties().put("loader " + UUID.randomUUID(), new WeakReference<>(Job.class.getClassLoader()));
                }

                record Word(String text) {}

                public void define(Plan plan, Args args) {
                    plan.read(%s).map(line -> new Word(%s)).distinct().map(Word::text).write(%s);
                }

                static String held(String result) {
                    System.err.println("Held.");
                    while (Files.exists(Path.of("hold")) && !Thread.currentThread().isInterrupted()) {
                        java.util.concurrent.locks.LockSupport.parkNanos(1_000_000);
                    }
                    return result;
                }

                static String exit() {
                    System.exit(0);
                    return "";
                }

                static String loaders() {
                    System.gc();
                    return "" + System.getProperties().values().stream()
                            .filter(value -> value instanceof Reference<?> loader && !loader.refersTo(null))
                            .count();
                }
            }
            """;

    private Process watch;
    private BufferedReader printed;

    @BeforeEach
    void writeInput() throws IOException {
        put("in", "a\n");
    }

    @AfterEach
    void endWatch() {
        if (watch != null) {
            watch.destroyForcibly().onExit().join();
        }
    }

    @Test
    void eachSaveRunsTheJobAndReplacesOnlyTheWatchsOwnResult() throws Exception {
        put("Job.java", job("mistake", OUT));
        assertSays("cannot find symbol", start("Job.java"));
        save(job("line + 1", OUT));
        assertEquals(List.of("a1"), rows("out"));
        save(job("line + 2", OUT));
        assertEquals(List.of("a2"), rows("out"));

        put("other/kept", "mine\n");
        assertSays("has not written it", save(job("line", "Text.table(\"other\").mode(SaveMode.OVERWRITE)")));
        assertEquals(List.of("mine"), rows("other"));
        assertSays("adds to an output", save(job("line", OUT + ".mode(SaveMode.APPEND)")));
        put("out/notes", "mine\n");
        assertSays("has changed since this watch wrote it", save(job("line + 3", OUT)));
        assertEquals(List.of("a2", "mine"), rows("out"));
    }

    @ParameterizedTest
    @CsvSource({
        "--append, cannot have --append",
        "--overwrite-partitions, cannot have --overwrite-partitions",
        "--run-id monday, cannot have --run-id",
        "--incremental @/position, cannot have --incremental",
        "--mark-read, cannot have --mark-read",
        "--cluster mini, in this process",
        "--engine spark, in this process",
        "--detach, in this process",
        "--json, \"state\":\"REFUSED\"",
        "--overwrite, needs a .java file"
    })
    void refusesOtherOptionsAndAJar(String option, String reason) throws IOException {
        assertSays(reason, submit(BAD_USE, "--watch " + option, Load.class, "@/in @/out"));
    }

    @Test
    @Tag("full")
    void goesOnAfterAFailureOrARefusal() throws Exception {
        put("Job.java", job("line", OUT));
        start("Job.java");

        assertSays("NumberFormatException", save(job("\"\" + Integer.parseInt(line)", OUT)));
        assertSays("incremental input", save(JOB.formatted(IN + ".incremental(\"position\")", "line", OUT)));
        assertSays("reads its own output", save(JOB.formatted("Text.lines(\"out\")", "line + 1", OUT)));
        assertSays("another sink", save(job("line", """
                new io.rondo.api.io.Sink<Object, Object>() {
                    public String name() { return "mine"; }
                    public io.rondo.api.io.SinkWriter<Object, Object> open(io.rondo.api.io.Attempt attempt) { return null; }
                    public io.rondo.api.io.Committer committer(String job, long call) { return null; }
                }""")));
        assertSays("Watch one of its programs", save("""
                public class Job implements io.rondo.client.Workflow {
                    public void run(io.rondo.client.Jobs jobs, io.rondo.api.Args args) {}
                }"""));
        assertEquals(List.of("a"), rows("out"));
        assertEquals(List.of("Job.java", "in", "out"), files());

        Files.delete(directory.resolve("Job.java"));
        assertSays("no source file", until("Watching "));
        save(job("line + 2", OUT));
        assertEquals(List.of("a2"), rows("out"));
    }

    @Test
    @Tag("full")
    void overwriteCoversOnlyWhatTheFirstJobFinds() throws Exception {
        put("out/part-r-00000", "old\n");
        put("other/kept", "mine\n");
        put("Job.java", job("line", OUT));
        assertSays("anew with --overwrite", start("Job.java"));
        assertEquals(2, watch.waitFor());

        start("--overwrite", "Job.java");
        assertEquals(List.of("a"), rows("out"));
        assertSays("has not written it", save(job("line", "Text.table(\"other\")")));
        assertEquals(List.of("mine"), rows("other"));

        Path notes = put("out/notes", "mine\n");
        assertSays("Move that file elsewhere", save(job("line + 1", OUT)));
        assertEquals(List.of("a", "mine"), rows("out"));
        Files.delete(notes);
        save(job("line + 2", OUT));
        assertEquals(List.of("a2"), rows("out"));
    }

    @Test
    @Tag("full")
    void aSaveDuringARunIsNotMissed() throws Exception {
        Path hold = put("hold", "");
        put("src/Job.java", job("held(line + Beside.TEXT)", "Text.table(\"src/out\")"));
        put("src/Beside.java", "class Beside { static final int TEXT = 1; }");
        launch("src");
        until("Held.");

        put("src/Beside.java", "class Beside { static final int TEXT = 2; }");
        Files.delete(hold);
        until("Watching ");
        until("Watching ");
        assertEquals(List.of("a2"), rows("src/out"));
    }

    @Test
    @Tag("full")
    void aSignalLeavesTheLastResultAndNothingElse() throws Exception {
        put("Job.java", job("line", OUT));
        start("Job.java");
        put("hold", "");
        put("Job.java", job("held(line + 1)", OUT));
        until("Held.");

        watch.toHandle().destroy();

        assertSays("no output was written", until("the end"));
        assertEquals(130, watch.waitFor());
        assertEquals(List.of("a"), rows("out"));
        assertEquals(List.of("Job.java", "hold", "in", "out"), files());
    }

    @Test
    @Tag("full")
    void aJobThatEndsTheProcessIsNamed() throws Exception {
        put("Job.java", job("line", OUT));
        start("Job.java");

        assertSays("called System.exit at Job.exit", save(job("exit()", OUT)));
        assertEquals(1, watch.waitFor());
        assertEquals(List.of("a"), rows("out"));
    }

    @Test
    @Tag("full")
    void aHundredRunsLeaveNoClassLoaderBehind() throws Exception {
        put("Job.java", job("line", OUT));
        start("Job.java");
        for (int run = 1; run <= 100; run++) {
            if (run % 10 == 5) {
                assertSays("NumberFormatException", save(job("\"\" + Integer.parseInt(line)", OUT)));
            } else {
                save(job("line + " + run, OUT));
                assertEquals(List.of("a" + run), rows("out"));
            }
        }

        save(job("loaders()", OUT));

        // The counting run has two: that of the command, and that of its tasks.
        assertEquals(List.of("2"), rows("out"));
    }

    private static String job(String text, String output) {
        return JOB.formatted(IN, text, output);
    }

    private void launch(String... words) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:SoftRefLRUPolicyMSPerMB=0", // what is softly reachable is no leak
                "-cp",
                System.getProperty("java.class.path"),
                SubmitCommand.class.getName(),
                "--watch"));
        command.addAll(List.of(words));
        watch = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        printed = watch.inputReader();
    }

    /** Returns what the first run prints. */
    private String start(String... words) throws IOException {
        launch(words);
        return until("Watching ");
    }

    /** Saves by a rename, as many editors do, and returns what the run prints. */
    private String save(String source) throws IOException {
        Files.move(put("Job.java.new", source), directory.resolve("Job.java"), StandardCopyOption.ATOMIC_MOVE);
        return until("Watching ");
    }

    /** What is printed up to a line with this beginning, or to the end of the process. */
    private String until(String beginning) throws IOException {
        StringBuilder text = new StringBuilder();
        while (true) {
            Conditions.until(
                    () -> "the watch prints " + beginning + " after:\n" + text,
                    () -> printed.ready() || !watch.isAlive());
            String line = printed.readLine();
            if (line == null || line.startsWith(beginning)) {
                return text.toString();
            }
            assertFalse(line.startsWith("Watching "), text::toString);
            text.append(line).append('\n');
        }
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
