package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.base.security.Secrets;
import io.rondo.command.Command;
import io.rondo.command.ExitCode;
import io.rondo.engine.executed.connector.Connectors;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.Networks;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A warning of the planner or of a task is printed, is in {@code --json}, and fails the job on request. */
@Tag("slow")
class WarningsCommandTest {
    private static final String SOURCE = """
            import io.rondo.api.*;
            import io.rondo.formats.Csv;

            public final class Days implements Program {
                record Row(long id, String day) {}

                @Override
                public void define(Plan plan, Args args) {
                    plan.read(Csv.rows(args.get(0), Row.class)).write(Csv.rows(args.get(1)), "day", Row::day);
                }
            }
            """;

    @TempDir
    Path directory;

    private record Printed(String json, String errors) {}

    @BeforeEach
    void loadTheFirstDay() throws IOException {
        Files.writeString(directory.resolve("Days.java"), SOURCE);
        Files.createDirectory(directory.resolve("in"));
        put("1.csv", "1,mon");
        assertTrue(load(ExitCode.SUCCEEDED, "--fail-on-warning").json().contains("\"warnings\":[]"));
    }

    @Test
    void aLateRowThatReplacesItsDay() throws IOException {
        put("2.csv", "2,tue\n3,mon");
        String failure = load(ExitCode.FAILED).json();
        assertTrue(failure.contains("\"code\":\"late-rows\""), failure);
        assertTrue(failure.contains("day=mon of "), failure);
        assertFalse(failure.contains("day=tue"), failure);
        assertEquals(List.of("1"), ids());

        assertEquals("", load(ExitCode.SUCCEEDED, "--accept", "late-rows").errors());
        assertEquals(List.of("2", "3"), ids());
    }

    @Test
    void aLinkedFile() throws IOException {
        Files.createLink(directory.resolve("in/done.csv"), directory.resolve("in/1.csv"));
        String refusal = load(ExitCode.BAD_USE, "--fail-on-warning").json();
        assertTrue(refusal.contains("\"code\":\"warning\""), refusal);
        assertTrue(refusal.contains("\"warnings\":[\"Read as new"), refusal);
        assertTrue(load(ExitCode.SUCCEEDED, "--accept", "late-rows").json().contains("\"warnings\":[\"Read as new"));
    }

    @Test
    void anAcceptedFindingOfATaskIsANoticeThatQuietLeavesOut() throws IOException {
        put("2.csv", "two,tue");
        String rejects = "--rejects=" + directory.resolve("bad");
        assertTrue(load(ExitCode.BAD_USE, rejects).json().contains("\"code\":\"input-all-bad\""));
        assertTrue(load(ExitCode.BAD_USE, rejects, "--accept", "input-al-bad")
                .errors()
                .contains("input-all-bad"));
        assertEquals(
                "",
                load(ExitCode.SUCCEEDED, rejects, "--fail-on-warning", "--accept", "input-all-bad")
                        .errors());

        Printed told = run(
                new SubmitCommand(),
                ExitCode.SUCCEEDED,
                List.of(
                        "--accept",
                        "closes-static-field",
                        "--accept",
                        "input-all-bad",
                        rejects + "2",
                        directory.resolve("Days.java").toString(),
                        uri("in/2.csv"),
                        uri("other")));
        assertTrue(told.errors().contains("Notice: Accepted input-all-bad"), told.errors());
    }

    /** Warns in its task, with a text that a job keeps only the beginning of. */
    public static final class Warns implements Program {
        static final String TEXT = "Waiting for a database. ".repeat(20) + "The end.";

        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0)))
                    .filter(line -> {
                        Connectors.warn(TEXT);
                        return true;
                    })
                    .write(Text.values(args.get(1)));
        }
    }

    @Test
    void aTaskInThisProcessWarnsOnce() throws IOException {
        Path jar = directory.resolve("empty.jar");
        new JarOutputStream(Files.newOutputStream(jar), new Manifest()).close();
        Printed printed = run(
                new SubmitCommand(),
                ExitCode.SUCCEEDED,
                List.of("--json", jar.toString(), Warns.class.getName(), uri("in"), uri("copy")));

        assertEquals("Warning: " + Warns.TEXT, printed.errors().strip());
        assertTrue(printed.json().contains("\"warnings\":[\"" + Warns.TEXT + "\"]"), printed.json());
    }

    /** The job ends before the command begins, so the warning can only come from the master. */
    @Test
    void aTaskOnAClusterWarnsWhoeverWaitsForItsJob() {
        try (MiniCluster cluster =
                MiniCluster.start(MiniClusterSettings.small(), Networks.tcp("127.0.0.1", Secrets.ofUser()))) {
            String job = cluster.run(Warns.class, 0, uri("in"), uri("copy")).job();
            String master = cluster.master().orElseThrow().toString();
            Printed printed =
                    run(new JobsCommand(), ExitCode.SUCCEEDED, List.of("--json", "--cluster", master, "wait", job));

            String warning = Warns.TEXT.substring(0, 400) + "…";
            assertEquals("Warning: " + warning, printed.errors().strip());
            assertTrue(printed.json().contains("\"warnings\":[\"" + warning + "\"]"), printed.json());
            assertFalse(printed.json().contains("rondo.warning "), printed.json());
        }
    }

    private String uri(String name) {
        return directory.resolve(name).toUri().toString();
    }

    private void put(String name, String rows) throws IOException {
        Files.writeString(directory.resolve("in").resolve(name), "id,day\n" + rows + "\n");
    }

    private List<String> ids() throws IOException {
        List<String> ids = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory.resolve("out"))) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".csv")).toList()) {
                Files.readAllLines(file).stream().skip(1).forEach(ids::add);
            }
        }
        return ids.stream().sorted().toList();
    }

    private Printed load(ExitCode expected, String... options) {
        List<String> words = new ArrayList<>(List.of(options));
        words.addAll(List.of("--json", "--quiet", "--overwrite-partitions", "--incremental"));
        Stream.of("position", "Days.java", "in", "out")
                .forEach(name -> words.add(directory.resolve(name).toString()));
        return run(new SubmitCommand(), expected, words);
    }

    private static Printed run(Command command, ExitCode expected, List<String> words) {
        PrintStream out = System.out;
        PrintStream err = System.err;
        var json = new ByteArrayOutputStream();
        var errors = new ByteArrayOutputStream();
        System.setOut(new PrintStream(json, true, StandardCharsets.UTF_8));
        System.setErr(new PrintStream(errors, true, StandardCharsets.UTF_8));
        try {
            ExitCode exit = command.execute(words.toArray(String[]::new));
            Printed printed =
                    new Printed(json.toString(StandardCharsets.UTF_8), errors.toString(StandardCharsets.UTF_8));
            assertEquals(expected, exit, printed.toString());
            return printed;
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }
}
