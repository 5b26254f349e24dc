package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Counter;
import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.base.security.Secrets;
import io.rondo.command.ExitCode;
import io.rondo.formats.Csv;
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
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code show} prints on the terminal of {@code bin/submit}, and computes no more than it must. */
@Tag("slow")
class ShowStepTest {
    private static final String TITLE = "\nshow at ShowStepTest.java:\\d+\n";
    private static final String FIRST = "id  name\n--  ------\n 0  name 0\n 1  name 1\n";

    @TempDir
    Path directory;

    private String output;
    private String errors;

    record Row(long id, String name) {}

    public static final class Shows implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Counter calls = plan.counter("test", "calls");
            Dataset<Long, Row> rows = plan.read(Csv.rows(args.get(1), Row.class));
            Dataset<Long, Row> counted = rows.filter(row -> {
                calls.add(1);
                return true;
            });
            switch (args.get(0)) {
                case "sorted" -> counted.sortedByDescending(Row::id).show(1);
                case "beside" -> {
                    counted.show(2);
                    rows.map(Row::id).write(Text.values(args.get(2)));
                }
                default -> counted.show(2);
            }
        }
    }

    @BeforeEach
    void writeRows() throws IOException {
        Files.write(
                directory.resolve("rows.csv"),
                IntStream.range(-1, 5000)
                        .mapToObj(id -> id < 0 ? "id,name" : id + ",name " + id)
                        .toList());
        new JarOutputStream(Files.newOutputStream(directory.resolve("empty.jar")), new Manifest()).close();
    }

    @Test
    void aProgramThatOnlyShowsStopsReading() {
        submit(ExitCode.SUCCEEDED, "first", "--json");
        assertTrue(errors.contains(FIRST), errors);
        assertTrue(output.contains("\"test.calls\":2}"), output);
        assertTrue(output.matches("(?s).*\"rondo.map-input-records\":(\\d{1,3}|10\\d\\d),.*"), output);
    }

    @Test
    void anotherBranchGetsAllRows() throws IOException {
        submit(ExitCode.SUCCEEDED, "beside");
        assertTrue(output.matches(TITLE + FIRST), output);
        assertTrue(errors.contains("test.calls = 2\n"), errors);
        assertEquals(
                5000, Files.readAllLines(directory.resolve("out/part-m-00000")).size());
    }

    /** The tasks of a cluster in a test print here too, before the command prints their log. */
    @Test
    void theFirstRowsOfASortComeFromACluster() {
        try (MiniCluster cluster =
                MiniCluster.start(MiniClusterSettings.small(), Networks.tcp("127.0.0.1", Secrets.ofUser()))) {
            submit(
                    ExitCode.SUCCEEDED,
                    "sorted",
                    "--cluster",
                    cluster.master().orElseThrow().toString());
        }
        assertTrue(output.matches((TITLE + "  id  name\n----  ---------\n4999  name 4999\n").repeat(2)), output);
    }

    @Test
    void aLookDoesNotMoveAPosition() {
        submit(
                ExitCode.BAD_USE,
                "first",
                "--incremental",
                directory.resolve("position").toString());
        assertTrue(errors.contains("would count all of its incremental input as read"), errors);
    }

    private void submit(ExitCode expected, String variant, String... options) {
        List<String> words = new ArrayList<>(List.of(options));
        words.addAll(List.of(directory.resolve("empty.jar").toString(), Shows.class.getName(), variant));
        words.add(directory.resolve("rows.csv").toUri().toString());
        words.add(directory.resolve("out").toUri().toString());
        PrintStream out = System.out;
        PrintStream err = System.err;
        var printed = new ByteArrayOutputStream();
        var reported = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        System.setErr(new PrintStream(reported, true, StandardCharsets.UTF_8));
        try {
            ExitCode exit = new SubmitCommand().execute(words.toArray(String[]::new));
            output = printed.toString(StandardCharsets.UTF_8);
            errors = reported.toString(StandardCharsets.UTF_8);
            assertEquals(expected, exit, errors);
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }
}
