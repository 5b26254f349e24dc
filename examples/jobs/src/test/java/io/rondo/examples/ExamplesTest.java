package io.rondo.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.local.TestJob;
import io.rondo.base.error.RondoException;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs each example on a minicluster and compares its result with one that is computed in another way. */
@MiniClusterTest(workers = 2, shared = true)
class ExamplesTest {
    @TempDir
    Path directory;

    private String out() {
        return directory.resolve("out").toString();
    }

    private static void assertSucceeded(JobStatus status) {
        assertEquals(JobState.SUCCEEDED, status.state(), () -> String.valueOf(status.failure()));
    }

    private List<String> lines(Path directory) throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> parts = Files.list(directory)) {
            for (Path part : (Iterable<Path>)
                    parts.filter(p -> p.getFileName().toString().startsWith("part-"))
                            .sorted()::iterator) {
                lines.addAll(Files.readAllLines(part, StandardCharsets.ISO_8859_1));
            }
        }
        return lines;
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text, StandardCharsets.ISO_8859_1);
    }

    @Test
    void wordCountCountsBytesAsTheyAre(MiniCluster cluster) throws IOException {
        Random random = new Random(7);
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < 20_000; i++) {
            text.append((char) ('\u0080' + random.nextInt(60))).append(random.nextInt(300));
            text.append(" \t\u000b\r\n".charAt(random.nextInt(5)));
        }
        Map<String, Integer> expected = new TreeMap<>();
        for (String word : text.toString().split("[ \t\n\u000b\f\r]+")) {
            expected.merge(word, 1, Integer::sum);
        }
        Path input = file("names with spaces and ü.txt", text.toString());
        assertSucceeded(cluster.run(WordCount.class, 3, input.toString(), out()));
        Map<String, Integer> actual = new TreeMap<>();
        for (String line : lines(directory.resolve("out"))) {
            String[] fields = line.split("\t");
            actual.put(fields[0], Integer.parseInt(fields[1]));
        }
        assertEquals(expected, actual);
        assertSucceeded(cluster.run(
                WordCountBytes.class,
                3,
                input.toString(),
                directory.resolve("bytes").toString()));
        assertEquals(lines(directory.resolve("out")), lines(directory.resolve("bytes")));
    }

    @Test
    void grepCountsMatches(MiniCluster cluster) throws IOException {
        Path input = file("in", "ab12cd345\nxx\n12 and 7\r\n");
        assertSucceeded(cluster.run(Grep.class, 1, input.toString(), out(), "[0-9]+"));
        assertEquals(List.of("12\t2", "345\t1", "7\t1"), lines(directory.resolve("out")));
    }

    @Test
    void aJobsTotalsLeaveOutWhatEachShuffleGot(MiniCluster cluster) throws IOException {
        JobStatus status = cluster.run(WordCount.class, 1, file("in", "a b a\n").toString(), out());
        assertEquals(1, status.counters().get("rondo.map-input-records"));
        assertEquals(
                List.of(),
                status.counters().keySet().stream()
                        .filter(name -> name.startsWith("rondo.shuffle-1"))
                        .toList());
    }

    @Test
    void teraSortEqualsASortOfTheLines(MiniCluster cluster) throws IOException {
        String rows = directory.resolve("rows").toString();
        assertSucceeded(cluster.run(TeraGen.class, 0, "20000", rows));
        assertSucceeded(cluster.run(TeraSort.class, 4, rows, out()));
        List<String> expected = lines(directory.resolve("rows"));
        expected.sort(null);
        assertEquals(expected, lines(directory.resolve("out")));
        String report = directory.resolve("report").toString();
        assertSucceeded(cluster.run(TeraValidate.class, 1, out(), report));
        List<String> lines = lines(directory.resolve("report"));
        assertTrue(lines.contains("rows\t20000"), lines::toString);
        assertFalse(lines.toString().contains("misordered"), lines::toString);
        assertSucceeded(cluster.run(
                TeraValidate.class, 1, rows, directory.resolve("unsorted").toString()));
        assertTrue(lines(directory.resolve("unsorted")).toString().contains("misordered"));
    }

    @Test
    void invertedIndexListsDocumentsInOrder(MiniCluster cluster) throws IOException {
        Path input = file("in", "b\tred green\na\tred red\n");
        assertSucceeded(cluster.run(InvertedIndex.class, 1, input.toString(), out()));
        assertEquals(List.of("green\tb", "red\ta b"), lines(directory.resolve("out")));
    }

    @ParameterizedTest
    @ValueSource(classes = {SecondarySort.class, LatestReading.class})
    void theLatestReadingIsComparedWithTheOneBefore(Class<? extends Program> program, MiniCluster cluster)
            throws IOException {
        Path input = file("in", "x,3,10\ny,1,5\nx,9,-2\nx,5,4\n");
        assertSucceeded(cluster.run(program, 1, input.toString(), out()));
        assertEquals(List.of("x\t9 -2 -6", "y\t1 5 0"), lines(directory.resolve("out")));
    }

    @Test
    void topWordsWritesAllCountsAndTheTenLargest(MiniCluster cluster) throws IOException {
        Path input = file(
                "in",
                IntStream.rangeClosed(1, 12).mapToObj(n -> (" w" + n).repeat(n)).collect(Collectors.joining("\n")));
        Path top = directory.resolve("top");
        assertSucceeded(cluster.run(TopWords.class, 3, input.toString(), out(), top.toString()));
        assertEquals(12, lines(directory.resolve("out")).size());
        assertEquals(
                IntStream.iterate(12, n -> n - 1)
                        .limit(10)
                        .mapToObj(n -> "w" + n + "\t" + n)
                        .toList(),
                lines(top));
    }

    @ParameterizedTest
    @ValueSource(classes = {Join.class, ReduceSideJoin.class})
    void joinCombinesCustomersWithTheirOrders(Class<? extends Program> program, MiniCluster cluster)
            throws IOException {
        Path customers = file("customers", "1\tAnn\n2\tBob\n");
        Path orders = file("orders", "2\tpen\n1\tink\n2\tcup\n3\tlost\n");
        assertSucceeded(cluster.run(program, 1, customers.toString(), orders.toString(), out()));
        List<String> lines = lines(directory.resolve("out"));
        lines.sort(null);
        assertEquals(List.of("Ann\tink", "Bob\tcup", "Bob\tpen"), lines);
    }

    @Test
    void salesAreRankedWithinTheirCountry(MiniCluster cluster) throws IOException {
        Path orders = file("orders", "customer,amount\n1,2\n2,5\n3,1\n9,9\n");
        Path customers = file("customers", "id,name,country\n1,Ann,NL\n2,Bob,NL\n3,Cem,TR\n");
        cluster.run(TestJob.of(Sales.class, orders, customers, directory.resolve("sales"), out()));
        assertEquals(
                List.of("country,name,amount", "NL,Bob,5.0", "NL,Ann,2.0", "TR,Cem,1.0"),
                lines(directory.resolve("out")));
    }

    @Test
    void piIsNearPi(MiniCluster cluster) throws IOException {
        assertSucceeded(cluster.run(Pi.class, 1, "4", "50000", out()));
        String pi = lines(directory.resolve("out")).stream()
                .filter(line -> line.startsWith("pi"))
                .findFirst()
                .orElseThrow();
        assertEquals(Math.PI, Double.parseDouble(pi.split("\t")[1]), 0.001);
    }

    @Test
    void everySleepingTaskIsCounted(MiniCluster cluster) throws IOException {
        assertSucceeded(cluster.run(Sleep.class, 1, "300", "0", out()));
        assertEquals(List.of("tasks\t300"), lines(directory.resolve("out")));
    }

    /** Has one output in the store and one outside. */
    static final class TwoDestinations implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0)))
                    .map(WordCount.Words.class)
                    .fold(Long::sum)
                    .write(Text.table(args.get(1)))
                    .write(Text.table(args.get(2)));
        }
    }

    @Test
    void anOutputInTheStoreAndOneOutsideAreCommittedTogether(MiniCluster cluster) throws IOException {
        Path input = file("in", "a b a\n");
        assertSucceeded(cluster.run(TwoDestinations.class, 1, input.toString(), out(), "rondo:/two"));
        assertEquals(List.of("a\t2", "b\t1"), lines(directory.resolve("out")));
        assertEquals(2, cluster.store().list("/two").size());
        assertTrue(cluster.store().status("/two/_SUCCESS").isPresent());
    }

    /** Always fails on the second line. */
    static final class Failing implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).map(Throwing.class).write(Text.table(args.get(1)));
        }

        static final class Throwing implements Mapper<Long, String, String, Long> {
            @Override
            public void map(Long offset, String line, Emitter<String, Long> out) {
                out.emit(line, (long) Integer.parseInt(line));
            }
        }
    }

    @Test
    void anExceptionIsReportedWithInputAndOffset(MiniCluster cluster) throws IOException {
        Path input = file("in", "12\nnot a number\n");
        JobStatus status = cluster.outcome(TestJob.of(Failing.class, input, out()));
        assertEquals(JobState.FAILED, status.state());
        assertTrue(status.failure().message().contains("NumberFormatException"), status.failure()::message);
        assertTrue(status.failure().where().contains("byte offset 3"), status.failure()::where);
        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(List.of(input), left.toList());
        }
    }

    @Test
    void anExistingOutputIsRefusedAndUntouched(MiniCluster cluster) throws IOException {
        Path input = file("in", "a\n");
        Files.createDirectory(directory.resolve("out"));
        Path precious = Files.writeString(directory.resolve("out/precious"), "x");
        RondoException refused =
                assertThrows(RondoException.class, () -> cluster.run(WordCount.class, 1, input.toString(), out()));
        assertEquals("output-exists", refused.code());
        assertEquals("x", Files.readString(precious));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/*"})
    void anOutputMayLieInsideTheInputButNeverReplacesWhatIsRead(String glob, MiniCluster cluster) throws IOException {
        file("text", "a b a\n");
        String in = directory + glob;
        assertSucceeded(cluster.run(WordCount.class, 1, in, out()));
        assertEquals(
                "output-is-input",
                assertThrows(RondoException.class, () -> cluster.run(WordCount.class, 1, true, in, out()))
                        .code());
        assertEquals(List.of("a\t2", "b\t1"), lines(directory.resolve("out")));
    }

    @Test
    void anOutputMayLieInsideAnInputInTheStore(MiniCluster cluster) throws IOException {
        assertSucceeded(cluster.run(WordCount.class, 1, file("text", "a a\n").toString(), "rondo:/nested"));
        assertSucceeded(cluster.run(WordCount.class, 1, "rondo:/nested", "rondo:/nested/out"));
        assertSucceeded(cluster.run(WordCount.class, 1, "rondo:/nested/out", out()));
        assertEquals(List.of("1\t2", "2\t1", "a\t1"), lines(directory.resolve("out")));
    }

    @Test
    void aMissingInputIsNamed(MiniCluster cluster) {
        RondoException refused = assertThrows(
                RondoException.class,
                () -> cluster.run(
                        WordCount.class, 1, directory.resolve("nowhere").toString(), out()));
        assertEquals("input-missing", refused.code());
        assertTrue(refused.getMessage().contains("nowhere"), refused::getMessage);
    }

    @Test
    void emptyFilesAndManySmallFilesAreCounted(MiniCluster cluster) throws IOException {
        assertSucceeded(cluster.run(WordCount.class, 2, file("empty", "").toString(), out()));
        assertEquals(List.of(), lines(directory.resolve("out")));
        Path many = Files.createDirectory(directory.resolve("many"));
        for (int i = 0; i < 500; i++) {
            Files.writeString(many.resolve("f" + i), "word w" + i % 10 + "\n");
        }
        assertSucceeded(cluster.run(
                WordCount.class, 1, many.toString(), directory.resolve("out2").toString()));
        List<String> lines = lines(directory.resolve("out2"));
        assertEquals("word\t500", lines.get(10), lines::toString);
        assertEquals(11, lines.size(), () -> Arrays.toString(lines.toArray()));
    }
}
