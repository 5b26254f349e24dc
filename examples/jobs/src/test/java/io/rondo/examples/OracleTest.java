package io.rondo.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.KeyValue;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.base.error.RondoException;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.TestJobFailed;
import io.rondo.minicluster.junit.MiniClusterTest;
import io.rondo.testing.Rounds;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random jobs have the same output on a minicluster as in one thread, byte for byte. */
@MiniClusterTest(workers = 2, shared = true)
@Tag("slow")
class OracleTest {
    private static final int JOBS = Integer.getInteger("rondo.oracle-jobs", Rounds.of(12, 30));

    @TempDir
    Path directory;

    /**
     * The third argument selects the kind of job: folded, combined, reduced or map-only words, or lines that are sorted
     * or copied.
     */
    static final class AnyWay implements Program {
        @Override
        public void define(Plan plan, Args args) {
            if (args.get(2).equals("sort")) {
                plan.read(KeyValue.text(args.get(0))).reducers(1).write(Text.table(args.get(1)));
                return;
            }
            if (args.get(2).equals("copy")) {
                plan.read(Text.lines(args.get(0))).write(Text.values(args.get(1)));
                return;
            }
            var words = plan.read(Text.lines(args.get(0))).map(WordCount.Words.class);
            switch (args.get(2)) {
                case "fold" -> words.fold(Long::sum).write(Text.table(args.get(1)));
                case "combine" -> words.combine(Long::sum).reduce(Sum.class).write(Text.table(args.get(1)));
                case "map-only" -> words.write(Text.table(args.get(1)));
                default -> words.reduce(Sum.class).write(Text.table(args.get(1)));
            }
        }

        static final class Sum implements io.rondo.api.Reducer<String, Long, String, Long> {
            @Override
            public void reduce(String word, Iterable<Long> counts, Emitter<String, Long> out) {
                long sum = 0;
                for (long count : counts) {
                    sum += count;
                }
                out.emit(word, sum);
            }
        }
    }

    /** A program of the examples, its input and the arguments behind input and output. */
    private record Example(Class<? extends Program> program, Function<Random, String> line, String... arguments) {}

    private static final List<Example> EXAMPLES = List.of(
            new Example(AnyWay.class, OracleTest::words, "fold"),
            new Example(AnyWay.class, OracleTest::words, "combine"),
            new Example(AnyWay.class, OracleTest::words, "reduce"),
            new Example(AnyWay.class, OracleTest::words, "map-only"),
            new Example(AnyWay.class, OracleTest::row, "sort"),
            new Example(AnyWay.class, OracleTest::words, "copy"),
            new Example(WordCountBytes.class, OracleTest::words),
            new Example(Grep.class, OracleTest::words, "[a-m]+"),
            new Example(InvertedIndex.class, OracleTest::row),
            new Example(SecondarySort.class, OracleTest::reading),
            new Example(TeraSort.class, OracleTest::hundredBytes));

    private static String words(Random random) {
        StringBuilder line = new StringBuilder();
        for (int i = random.nextInt(8); i > 0; i--) {
            line.append((char) ('a' + random.nextInt(60) * 3))
                    .append(random.nextInt(4))
                    .append(' ');
        }
        return line + "\n";
    }

    private static String row(Random random) {
        return "d" + random.nextInt(30) + "\t" + words(random);
    }

    private static String reading(Random random) {
        return "s" + random.nextInt(5) + "," + random.nextInt(1_000_000) + "," + (random.nextInt(60) - 20) + "\n";
    }

    private static String hundredBytes(Random random) {
        return String.format("%010d%89s%n", random.nextInt(1_000_000_000), random.nextInt(99));
    }

    /** Below a directory: plain, nested, empty, compressed and hidden files. */
    private static void writeInputs(Path root, Example example, Random random) throws IOException {
        String[] names = {"a.txt", "b.log", "sub/c.txt", "sub/deep/d", "e.gz", "_f", ".g", "sub/_h/i"};
        for (String name : names) {
            StringBuilder text = new StringBuilder();
            for (int lines = random.nextInt(4) == 0 ? 0 : random.nextInt(300); lines > 0; lines--) {
                text.append(example.line().apply(random));
            }
            Path file = root.resolve(name);
            Files.createDirectories(file.getParent());
            boolean compressed = name.endsWith(".gz") && !example.program().equals(TeraSort.class);
            try (OutputStream raw = Files.newOutputStream(file);
                    OutputStream out = compressed ? new GZIPOutputStream(raw) : raw) {
                out.write(text.toString().getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    /** The contents of part files by name, or why the job was refused. */
    private static Map<String, String> outcome(Callable<Map<String, byte[]>> run) throws Exception {
        Map<String, String> outcome = new TreeMap<>();
        try {
            run.call().forEach((name, bytes) -> outcome.put(name, new String(bytes, StandardCharsets.ISO_8859_1)));
        } catch (RondoException e) {
            outcome.put(e.code(), e.getMessage());
        }
        return outcome;
    }

    private static Map<String, byte[]> parts(Path output) throws IOException {
        Map<String, byte[]> parts = new TreeMap<>();
        try (Stream<Path> files = Files.list(output)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                parts.put(file.getFileName().toString(), Files.readAllBytes(file));
            }
        }
        assertNotNull(parts.remove("_SUCCESS"));
        return parts;
    }

    @Test
    void randomJobsGiveTheSameOutputAsInOneThread(MiniCluster cluster) throws Exception {
        long seed = Long.getLong("rondo.seed", System.nanoTime());
        Random random = new Random(seed);
        String[] inputs = {"", "/*", "/{a,b}*", "/sub,%s/a.txt", "/*/[!d]*", "/_f", "/**/d", "/missing", "/x*", "/{a"};
        for (int number = 0; number < JOBS; number++) {
            Example example = EXAMPLES.get(random.nextInt(EXAMPLES.size()));
            Path root = directory.resolve("in-" + number);
            writeInputs(root, example, random);
            String input = root + inputs[random.nextInt(inputs.length)].replace("%s", root.toString());
            Path output = directory.resolve(random.nextInt(8) == 0 ? "in-0" : "out-" + number);
            List<Object> arguments = new ArrayList<>(List.of(input, output));
            arguments.addAll(List.of(example.arguments()));
            TestJob job = TestJob.of(example.program(), arguments.toArray())
                    .reducers(1 + random.nextInt(4))
                    .setting("rondo.split-size", random.nextBoolean() ? "1k" : "64m")
                    .setting("rondo.output-compression", random.nextInt(3) == 0 ? "gzip" : "none");
            Map<String, String> local =
                    outcome(() -> LocalJobRunner.run(job).files().get("main"));
            Map<String, String> remote = outcome(() -> {
                cluster.run(job);
                return parts(output);
            });
            assertEquals(remote, local, "seed " + seed + ", job " + number + ": " + job);
        }
    }

    /** Keeps what a job is given beside its arguments: a file, and settings of its own. */
    static final class Known implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).map(OfFile.class).write(Text.table(args.get(1)));
        }

        static final class OfFile implements Mapper<Long, String, String, String> {
            private List<String> known;
            private String mark;

            @Override
            public void setup(TaskContext context) throws IOException {
                known = Files.readAllLines(context.file("known.txt"));
                mark = context.settings().get("mark");
            }

            @Override
            public void map(Long offset, String line, Emitter<String, String> out) {
                out.emit(line, known.contains(line) ? mark : "-");
            }
        }
    }

    @Test
    void tasksFindFilesAndSettings(MiniCluster cluster) throws Exception {
        Path input = Files.writeString(directory.resolve("in"), "a\nb\n");
        Path known = Files.writeString(directory.resolve("known.txt"), "b\n");
        Path output = directory.resolve("out");
        TestJob job = TestJob.of(Known.class, input, output);
        TestJob whole = job.files(known).setting("mark", "yes");
        assertEquals(
                "a\t-\nb\tyes\n",
                outcome(() -> LocalJobRunner.run(whole).files().get("main")).get("part-m-00000"));
        cluster.run(whole);
        assertEquals("a\t-\nb\tyes\n", Files.readString(output.resolve("part-m-00000")));

        String missing = "No file known.txt was given with --files.";
        TestJob without = job.overwriting();
        assertEquals(
                missing,
                assertThrows(NoSuchElementException.class, () -> LocalJobRunner.run(without))
                        .getMessage());
        String shown =
                assertThrows(TestJobFailed.class, () -> cluster.run(without)).getMessage();
        assertTrue(shown.contains(missing) && shown.contains("Known$OfFile.setup(OracleTest.java:"), shown);
    }

    /** A record that cannot be serialised if {@code said} is "bad". */
    record Saying(String city, String said) {
        Saying {
            said = said.strip(); // so the component is read by its accessor
        }

        @Override
        public String said() {
            if (said.equals("bad")) {
                throw new AssertionError("nothing bad is said");
            }
            return said;
        }
    }

    /** Catches all exceptions of records that cannot be emitted, and continues. */
    static final class Swallowing implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0)))
                    .map(
                            (at, line, out) -> {
                                String[] words = line.split(" ");
                                try {
                                    out.emit(new Saying(words[0], words[1]), 1L);
                                } catch (Throwable e) {
                                    assertEquals("bad", words[1]);
                                }
                            },
                            Saying.class,
                            Long.class)
                    .fold(Long::sum)
                    .write(Text.table(args.get(1)));
        }
    }

    @Test
    void aRecordThatCannotBeWrittenFailsTheJobAsInOneThread(MiniCluster cluster) throws Exception {
        String file = Files.writeString(directory.resolve("in"), "rome bad\nlondon two\n")
                .toString();
        String output = directory.resolve("out").toString();
        assertThrows(TestJobFailed.class, () -> cluster.run(Swallowing.class, 1, file, output));
        assertThrows(AssertionError.class, () -> LocalJobRunner.run(new Swallowing(), 1, file, output));
    }
}
