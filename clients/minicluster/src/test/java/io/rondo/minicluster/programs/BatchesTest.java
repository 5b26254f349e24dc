package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.formats.Csv;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a job promises besides its records holds although its steps work on batches. */
@MiniClusterTest(shared = true)
class BatchesTest {
    private static final int ROWS = 3000;

    /** The header and each row have this many bytes. */
    private static final int LINE = 10;

    @TempDir
    Path directory;

    record Sale(int id, int shop) {}

    record Checked(int id, int shop) {
        Checked {
            if (id == 2500) {
                throw new IllegalArgumentException("not this one");
            }
        }
    }

    @BeforeEach
    void writeSales() throws IOException {
        StringBuilder text = new StringBuilder("id,shop,x\n");
        for (int id = 1; id <= ROWS; id++) {
            text.append("%04d,%02d,x\n".formatted(id, id * 7 % 50));
        }
        Files.writeString(directory.resolve("sales.csv"), text);
    }

    private TestJob job(String kind) {
        return TestJob.of(Sales.class, kind, directory.resolve("sales.csv"), directory.resolve("out"))
                .reducers(1);
    }

    private String output(String kind, MiniCluster cluster) throws Exception {
        cluster.run(job(kind));
        try (var files = Files.newDirectoryStream(directory.resolve("out"), "part-*")) {
            return Files.readString(files.iterator().next());
        }
    }

    private String failure(String kind, MiniCluster cluster) {
        return assertThrows(Exception.class, () -> cluster.run(job(kind))).getMessage();
    }

    public static final class Offsets implements Mapper<Long, Sale, Integer, Long> {
        private TaskContext context;

        @Override
        public void setup(TaskContext task) {
            context = task;
        }

        @Override
        public void map(Long key, Sale sale, Emitter<Integer, Long> out) {
            out.emit(sale.id, context.input().endsWith("sales.csv") ? context.inputOffset() : -1);
        }
    }

    public static final class Forgiving implements Mapper<Long, Sale, Long, Sale> {
        @Override
        public void map(Long key, Sale sale, Emitter<Long, Sale> out) {
            try {
                out.emit(key, sale);
            } catch (RuntimeException ignored) {
                // The job must fail all the same.
            }
        }
    }

    public static final class Sales implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String in = args.get(1);
            Dataset<?, ?> result = args.get(0).equals("checked")
                    ? plan.read(Csv.rows(in, Checked.class)).map(Checked::shop)
                    : steps(args.get(0), () -> plan.read(Csv.rows(in, Sale.class)));
            result.write(Text.table(args.get(2)));
        }

        private static Dataset<?, ?> steps(String kind, Supplier<Dataset<Long, Sale>> again) {
            Dataset<Long, Sale> sales = again.get();
            return switch (kind) {
                case "counts" -> sales.groupBy(Sale::shop).count();
                case "counts of counts" ->
                    sales.groupBy(Sale::shop).count().groupBy(count -> count).count();
                case "offsets" ->
                    sales.map(Forgiving.class)
                            .filter(sale -> sale.id % 1000 == 0)
                            .map(Offsets.class);
                case "failing row" -> sales.map(Forgiving.class).map(sale -> 1 / (sale.id - 1500));
                case "failing group" ->
                    sales.groupBy(Sale::shop)
                            .count()
                            .mapWithKey((shop, count) -> count / (shop - 21))
                            .distinct();
                case "half an emoji" ->
                    sales.filter(sale -> sale.id == 1)
                            .join(
                                    again.get().filter(sale -> sale.id == 2),
                                    sale -> "😀".substring(0, 1),
                                    sale -> "😀".substring(0, 1),
                                    (one, other) -> other.id)
                            .keyBy(id -> "id");
                case "few find many" ->
                    sales.filter(sale -> sale.id <= 5)
                            .semiJoin(again.get(), Sale::id, Sale::id)
                            .groupBy(sale -> "found")
                            .count();
                case "many find few" ->
                    sales.semiJoin(again.get().filter(sale -> sale.id <= 5), Sale::id, Sale::id)
                            .groupBy(sale -> "found")
                            .count();
                default -> throw new IllegalArgumentException(kind);
            };
        }
    }

    @Test
    void aFoldThatIsWrittenIsSorted(MiniCluster cluster) throws Exception {
        assertEquals(LocalJobRunner.run(job("counts")).text("main"), output("counts", cluster));
    }

    @Test
    void countersCountRecordsAndNotChunks(MiniCluster cluster) throws Exception {
        Map<String, Long> counters = cluster.run(job("counts of counts")).counters();
        Map.of(
                        "rondo.map-input-records",
                        ROWS,
                        "rondo.map-input-bytes",
                        (ROWS + 1) * LINE,
                        "rondo.map-output-records",
                        ROWS + 50,
                        "rondo.reduce-input-records",
                        50 + 1,
                        "rondo.reduce-input-groups",
                        50 + 1,
                        "rondo.output-records",
                        1)
                .forEach((name, count) -> assertEquals((long) count, counters.get(name), name));
    }

    @Test
    void theSmallSideOfAJoinFiltersTheLargeOneBeforeItsShuffle(MiniCluster cluster) throws Exception {
        // A left side filters if its estimate is small enough. Five rows on the right are too many for a broadcast of
        // 100 bytes.
        for (var limit : Map.of("few find many", 2000, "many find few", 100).entrySet()) {
            String kind = limit.getKey();
            Map<String, Long> counters = cluster.run(job(kind)
                            .setting("rondo.broadcast-limit", limit.getValue())
                            .overwriting())
                    .counters();

            assertEquals("found\t5\n", Files.readString(directory.resolve("out/part-r-00000")));
            assertTrue(counters.get("rondo.map-output-bytes") < ROWS, kind + " " + counters);
            assertTrue(counters.containsKey("rondo.key-filters"), kind + " " + counters);
        }
    }

    @Test
    void aMapperKnowsWhereItsRecordCameFrom(MiniCluster cluster) throws Exception {
        assertEquals("1000\t10000\n2000\t20000\n3000\t30000\n", output("offsets", cluster));
    }

    @Test
    void aFailureNamesItsRowEvenIfAMapperCatchesIt(MiniCluster cluster) {
        String message = failure("failing row", cluster);
        assertTrue(message.contains("sales.csv, record at byte offset " + 1500 * LINE), message);
        assertTrue(message.contains("/ by zero") && message.contains("BatchesTest.java"), message);
    }

    @Test
    void aFailureAfterAFoldNamesItsKey(MiniCluster cluster) {
        String message = failure("failing group", cluster);
        assertTrue(message.contains("the group of key 21"), message);
    }

    @Test
    void aConstructorThatRefusesARowNamesIt(MiniCluster cluster) {
        String message = failure("checked", cluster);
        assertTrue(message.contains("not this one") && message.contains("line 2501"), message);
    }

    @Test
    void aBadValueNamesItsRowAndColumn(MiniCluster cluster) throws IOException {
        Path file = directory.resolve("sales.csv");
        Files.writeString(file, Files.readString(file).replace("2000,00", "2000,no"));
        String message = failure("counts", cluster);
        assertTrue(message.contains("sales.csv cannot be read") && message.contains("line 2001"), message);
        assertTrue(message.contains("shop"), message);
    }

    @Test
    void aKeyThatChangesInAShuffleStillFindsItsPartner(MiniCluster cluster) throws Exception {
        assertEquals("id\t2\n", output("half an emoji", cluster));
    }
}
