package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs jobs with much more data than the JVM's heap can hold, so that they have to spill. */
@Tag("full")
class SmallHeapTest {
    private static final int ROWS = 500_000;
    private static final int ROW = 100;
    private static final int WORDS = 700_000;

    @TempDir
    Path temporary;

    private void submit(String... words) throws IOException, InterruptedException {
        submitProgram(List.of("examples"), words);
    }

    private void submitProgram(List<String> program, String... words) throws IOException, InterruptedException {
        List<String> command = ChildJvm.command(
                "-XX:+UseParallelGC",
                "-Xmx64m",
                "-Djava.io.tmpdir=" + temporary,
                "io.rondo.cli.SubmitCommand",
                "--quiet");
        command.addAll(program);
        command.addAll(List.of(words));
        Path log = temporary.resolve("log");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertEquals(0, process.waitFor(), () -> read(log));
        } finally {
            process.destroyForcibly();
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }

    private List<Path> parts(String directory) throws IOException {
        try (Stream<Path> files = Files.list(temporary.resolve(directory))) {
            return files.filter(file -> file.getFileName().toString().startsWith("part-"))
                    .sorted()
                    .toList();
        }
    }

    /** The number of rows, whether they are in order, and a checksum that does not depend on their order. */
    private record Rows(int count, boolean ordered, long sum) {}

    private Rows rows(String directory) throws IOException {
        int count = 0;
        boolean ordered = true;
        long sum = 0;
        byte[] last = new byte[ROW];
        for (Path part : parts(directory)) {
            try (InputStream in = new BufferedInputStream(Files.newInputStream(part), 1 << 16)) {
                for (byte[] row = in.readNBytes(ROW); row.length > 0; row = in.readNBytes(ROW)) {
                    assertEquals(ROW, row.length);
                    ordered &= Arrays.compareUnsigned(last, 0, 10, row, 0, 10) <= 0;
                    CRC32C crc = new CRC32C();
                    crc.update(row);
                    sum += crc.getValue();
                    count++;
                    last = row;
                }
            }
        }
        return new Rows(count, ordered, sum);
    }

    @Test
    void moreRowsThanTheHeapHoldsAreSorted() throws Exception {
        submit("teragen", Integer.toString(ROWS), temporary.resolve("rows").toString());
        submit(
                "terasort",
                temporary.resolve("rows").toString(),
                temporary.resolve("sorted").toString());
        Rows rows = rows("rows");
        assertEquals(ROWS, rows.count());
        assertEquals(new Rows(ROWS, true, rows.sum()), rows("sorted"));
    }

    @Test
    void moreDistinctWordsThanTheHeapHoldsAreCounted() throws Exception {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < 2 * WORDS; i++) {
            // the step and the number of words have no common factor, so each word occurs once in each round, in mixed
            // order
            text.append("a-word-with-number-").append(i * 7_919L % WORDS).append(i % 8 == 7 ? '\n' : ' ');
        }
        Files.writeString(temporary.resolve("words"), text);
        submit(
                "wordcount",
                temporary.resolve("words").toString(),
                temporary.resolve("counts").toString());
        int lines = 0;
        for (Path part : parts("counts")) {
            try (BufferedReader in = Files.newBufferedReader(part, StandardCharsets.US_ASCII)) {
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    assertTrue(line.endsWith("\t2"), line);
                    lines++;
                }
            }
        }
        assertEquals(WORDS, lines);
    }

    @Test
    void aGroupWithMoreValuesThanTheHeapHoldsHasItsMedianAndItsDistinctCount() throws Exception {
        Path program = Files.writeString(temporary.resolve("Middle.java"), """
                import static io.rondo.api.Aggregates.*;
                import io.rondo.api.*;

                public final class Middle implements Program {
                    public void define(Plan plan, Args args) {
                        plan.read(Range.of(4_000_000, 4))
                                .mapWithKey((n, none) -> n)
                                .groupBy(n -> "all")
                                .aggregate(median(Long::longValue), countDistinct((Long n) -> n % 3_000_000),
                                        (median, distinct) -> median + " " + distinct)
                                .write(Text.table(args.get(0)));
                    }
                }
                """);
        submitProgram(
                List.of("-D", "rondo.slots=1", program.toString()),
                temporary.resolve("middle").toString());
        assertEquals(
                "all\t1999999.5 3000000\n",
                parts("middle").stream().map(SmallHeapTest::read).collect(Collectors.joining()));
    }
}
