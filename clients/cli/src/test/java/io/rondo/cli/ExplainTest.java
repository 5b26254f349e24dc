package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.OutputFile;
import io.rondo.command.ExitCode;
import io.rondo.formats.Parquet;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/submit --explain}. */
class ExplainTest {
    private static final String SOURCE = """
        import io.rondo.api.*;
        public class Count implements Program {
            public void define(Plan plan, Args args) {
                plan.read(Text.lines(args.get(0)))
                    .filter(line -> { throw new IllegalStateException("it has run"); })
                    .groupBy(String::length)
                    .count()
                    .write(Text.table(args.get(1)));
            }
        }
        class Totals implements Program {
            record Sale(String shop, @io.rondo.formats.row.Column("net price") long price, String remark) {}
            public void define(Plan plan, Args args) {
                plan.read(io.rondo.formats.Csv.rows(args.get(0), Sale.class))
                    .groupBy(Sale::shop)
                    .aggregate(Aggregates.sum(Sale::price))
                    .write(Text.table(args.get(1)));
            }
        }
        class Large implements Program {
                record Sale(long cents) {}
                public void define(Plan plan, Args args) {
                    plan.read(io.rondo.formats.Parquet.rows(args.get(0), Sale.class))
                            .filter(sale -> sale.cents() > 5)
                            .write(Text.values(args.get(1)));
                }
            }
            class Numbers implements Program {
            public void define(Plan plan, Args args) {
                var next = new java.util.concurrent.atomic.AtomicLong();
                plan.read(Text.lines(args.get(0)))
                    .map(line -> next.incrementAndGet() + " " + line)
                    .write(Text.table(args.get(1)));
            }
        }
        class Prices implements Program {
            record Sale(java.math.BigDecimal price) {}
            public void define(Plan plan, Args args) {
                var sales = plan.read(io.rondo.formats.Csv.rows(args.get(0), Sale.class));
                sales.groupBy(Sale::price).count().write(Text.table(args.get(1)));
                sales.top(3, Sale::price).write(Text.values(args.get(1) + "-top"));
            }
        }
        class Rounds implements io.rondo.client.Workflow {
            public void run(io.rondo.client.Jobs jobs, Args args) { throw new IllegalStateException("it has run"); }
        }
        """;

    @TempDir
    static Path directory;

    @TempDir
    Path data;

    @BeforeAll
    static void compile() throws IOException {
        Path source = Files.writeString(directory.resolve("Count.java"), SOURCE);
        String classPath = System.getProperty("java.class.path");
        tool("javac", "-proc:none", "-cp", classPath, "-d", directory + "/classes", source.toString());
        tool("jar", "cf", directory + "/count.jar", "-C", directory + "/classes", ".");
    }

    private static void tool(String name, String... words) {
        assertEquals(0, ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, words));
    }

    private String explain(ExitCode exit, String program, Object input, String... options) {
        List<String> words = new ArrayList<>(List.of(options));
        words.addAll(List.of("--explain", directory + "/count.jar", program, input.toString(), data + "/out"));
        PrintStream before = System.out;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
        try {
            assertEquals(exit, new SubmitCommand().execute(words.toArray(new String[0])));
        } finally {
            System.setOut(before);
        }
        return out.toString(StandardCharsets.UTF_8).replace(data + "/", "");
    }

    private Path input(String name) throws IOException {
        return Files.writeString(data.resolve(name), "a\n");
    }

    @Test
    void printsTheStagesWithTheirLinesAndLeavesNothing() throws IOException {
        Path input = input("in");
        assertEquals("""
            Count has 2 stages.
            map: 1 task
              Count.java:4  read in
              Count.java:5  filter [objects: its values are no records]
              Count.java:6  groupBy [objects: its values are no records]
              Count.java:7  count (to shuffle) [loop, sorted shuffle: an output or a mapper sees its order]
            reduce: 3 tasks; reads map
              Count.java:7  count
              Count.java:8  write out
            Stateless, since the code keeps nothing: filter at Count.java:5, groupBy at Count.java:6
            """, explain(ExitCode.SUCCEEDED, "Count", input, "-Drondo.reducers=3"));
        try (Stream<Path> files = Files.list(data)) {
            assertEquals(List.of(input), files.toList());
        }
    }

    @Test
    void blamesNoUnknownTypeForADecimalKeyOrATop() throws IOException {
        String text = explain(ExitCode.SUCCEEDED, "Prices", input("in"));
        assertTrue(text.contains("keys of BigDecimal must be encoded to be compared"), text);
        assertTrue(text.contains("top has no loop here"), text);
    }

    @Test
    void needsNeitherSparkNorAFreeOutput() throws IOException {
        Path input = input("in");
        String plain = explain(ExitCode.SUCCEEDED, "Count", input);
        Files.createDirectory(data.resolve("out"));
        assertEquals(plain, explain(ExitCode.SUCCEEDED, "Count", input, "--engine=spark", "--master=yarn"));
    }

    @Test
    void printsADocument() throws IOException {
        String document = explain(ExitCode.SUCCEEDED, "Count", input("in"), "--json");
        assertTrue(document.startsWith("{\"name\":\"Count\",\"plan\":[{\"name\":\"map\",\"tasks\":1,"), document);
        assertTrue(
                document.contains("{\"step\":\"write\",\"names\":[\"out\"],\"moreNames\":0,\"note\":\"\","
                        + "\"file\":\"Count.java\",\"line\":8,\"runs\":\"\"}"),
                document);
    }

    @Test
    void showsTheColumnsThatAJobReads() throws IOException {
        Path input = Files.writeString(data.resolve("in"), "shop,net price,remark\n");
        String text = explain(ExitCode.SUCCEEDED, "Totals", input);
        assertTrue(text.endsWith("aggregate at Count.java:16\nIt reads 2 of 3 columns of in: shop, net price\n"), text);
        String document = explain(ExitCode.SUCCEEDED, "Totals", input, "--json");
        assertTrue(
                document.contains("\"columns\":[{\"path\":\"in\",\"read\":[\"shop\",\"net price\"],\"declared\":3}]"),
                document);
        assertTrue(
                document.contains("\"stateOfSteps\":[{\"step\":\"groupBy at Count.java:15\",\"stateless\":true,"),
                document);
        assertTrue(text.contains("read in [2 of 3 columns: shop, price]\n"), text);
        assertTrue(text.contains("groupBy [loop]\n"), text);
        assertEquals(text, explain(ExitCode.SUCCEEDED, "Totals", input, "--engine=spark"));
        assertFalse(explain(ExitCode.SUCCEEDED, "Count", input).contains("columns"));
    }

    record Cents(long cents) {}

    @Test
    void saysWhatFiltersSkip() throws Exception {
        Path input = Files.createDirectory(data.resolve("in"));
        for (long cents : new long[] {1, 9}) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (var writer = Parquet.rows("out")
                    .format()
                    .forValues(Cents.class)
                    .open(new OutputFile() {
                        @Override
                        public void write(byte[] source, int offset, int length) {
                            bytes.write(source, offset, length);
                        }

                        @Override
                        public void close() {}
                    })) {
                writer.write(null, new Cents(cents));
            }
            Files.write(input.resolve(cents + ".parquet"), bytes.toByteArray());
        }
        String text = explain(ExitCode.SUCCEEDED, "Large", input);
        assertTrue(
                text.endsWith("It skips 1 row in 1 file of in, since its filters need only those where cents > 5\n"),
                text);
        String document = explain(ExitCode.SUCCEEDED, "Large", input, "--json");
        assertTrue(document.contains("\"rows\":1,\"files\":1}]"), document);
    }

    @Test
    void itCountsThePartitionsThatAreSkipped() throws Exception {
        for (String partition : List.of("cents=1", "cents=2")) {
            Files.writeString(
                    Files.createDirectories(data.resolve("in").resolve(partition))
                            .resolve("a.parquet"),
                    "never read");
        }
        String text = explain(ExitCode.SUCCEEDED, "Large", data.resolve("in"));
        assertTrue(
                text.contains("It skips 2 partitions of in, since its filters need only the rows where cents > 5"),
                text);
    }

    @Test
    void saysWhyAStepRunsInOneTask() throws IOException {
        String text = explain(ExitCode.SUCCEEDED, "Numbers", input("in"));
        assertTrue(
                text.contains("map [objects in one task: map at Count.java:32 depends on a captured AtomicLong]"),
                text);
    }

    @Test
    void aPathCannotForgeALine() throws IOException {
        assertTrue(explain(ExitCode.SUCCEEDED, "Count", input("a\nb")).contains("read a\\nb\n"));
    }

    @Test
    void refusesWhatItCannotPlan() {
        assertTrue(explain(ExitCode.BAD_USE, "Count", data + "/none", "--json").contains("input-missing"));
        assertTrue(explain(ExitCode.BAD_USE, "Count", "rondo:/in", "--json").contains("with --cluster"));
        assertTrue(explain(ExitCode.BAD_USE, "Rounds", "in", "--json").contains("bin/jobs show"));
    }
}
