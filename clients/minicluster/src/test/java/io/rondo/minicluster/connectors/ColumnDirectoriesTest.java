package io.rondo.minicluster.connectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.api.Output;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.base.error.RondoException;
import io.rondo.formats.Avro;
import io.rondo.formats.Csv;
import io.rondo.formats.Json;
import io.rondo.formats.Parquet;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Outputs with a directory for each value of some columns. */
@MiniClusterTest(shared = true)
class ColumnDirectoriesTest {
    private static final List<String> AREAS =
            Arrays.asList("N", "N/A", null, "NULL", "__HIVE_DEFAULT_PARTITION__", " 50%41 a+b=é:\n\u0085", "..");
    private static final List<String> ESCAPED = List.of(
            "N",
            "N%2FA",
            "__HIVE_DEFAULT_PARTITION__",
            "%4EULL",
            "%5F_HIVE_DEFAULT_PARTITION__",
            " 50%2541 a+b%3Dé%3A%0A\u0085",
            "..");

    @TempDir
    Path directory;

    record Sale(String salesArea, long id, LocalDate day) {
        static Sale of(long id) {
            return new Sale(AREAS.get((int) (id % AREAS.size())), id, LocalDate.of(2024, 3, 5));
        }
    }

    private static Dataset<Long, Sale> sales(Plan plan, int count) {
        return plan.read(Range.of(count, 1)).map((id, none, out) -> out.emit(id, Sale.of(id)), Long.class, Sale.class);
    }

    public static final class WriteAll implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String out = args.get(0);
            Dataset<Long, Sale> sales = sales(plan, AREAS.size());
            for (Output<Object, Record> output : List.of(
                    Csv.rows(out + "/csv").compressed("gzip"),
                    Json.rows(out + "/json"),
                    Avro.rows(out + "/avro").compressed("none"),
                    Parquet.rows(out + "/parquet").compressed("none"))) {
                sales.write(output, "sales_area", Sale::salesArea, "day", Sale::day);
            }
        }
    }

    public static final class ReadAll implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String out = args.get(0);
            Stream.<Input<Long, Sale>>of(
                            Csv.rows(out + "/csv", Sale.class),
                            Json.rows(out + "/json", Sale.class),
                            Avro.rows(out + "/avro", Sale.class),
                            Parquet.rows(out + "/parquet", Sale.class))
                    .map(plan::read)
                    .reduce(Dataset::union)
                    .orElseThrow()
                    .filter(sale -> sale.equals(Sale.of(sale.id())))
                    .write(Text.values(out + "-same"));
        }
    }

    @Test
    void allFormatsAreReadBackWhole(MiniCluster cluster) throws Exception {
        for (String out : List.of(directory.resolve("o u t").toString(), "rondo:/by-column")) {
            cluster.run(TestJob.of(WriteAll.class, out));
            assertEquals(
                    4L * AREAS.size(),
                    cluster.run(TestJob.of(ReadAll.class, out)).counters().get("rondo.output-records"));
        }
    }

    @Test
    void valuesAreEscapedAsInHiveAndLeftOutOfTheFiles() throws Exception {
        Map<String, byte[]> files = run(sales -> sales.write(
                csv(), "_year", sale -> sale.day().getYear(), "salesArea", Sale::salesArea, "note", sale -> null));
        assertEquals(AREAS.size(), files.size());
        for (int id = 0; id < AREAS.size(); id++) {
            String path =
                    "%5Fyear=2024/salesArea=" + ESCAPED.get(id) + "/note=__HIVE_DEFAULT_PARTITION__/part-m-00000.csv";
            assertEquals("id,day\n" + id + ",2024-03-05\n", new String(files.get(path), StandardCharsets.UTF_8));
        }
    }

    @Test
    void anEmptyTextIsRefusedSinceItsDirectoryIsReadAsNull() {
        RondoException refusal =
                assertThrows(RondoException.class, () -> run(sales -> sales.write(csv(), "note", sale -> "")));
        assertEquals("changed-value", refusal.code());
    }

    @Test
    void columnsThatCannotNameDirectoriesAreRefused() {
        assertRefused(
                IllegalPlan.class, "a name of its own", sales -> sales.write(csv(), "a", Sale::id, "A", Sale::day));
        assertRefused(
                IllegalPlan.class,
                "none is left",
                sales -> sales.write(csv(), "id", Sale::id, "day", Sale::day, "sales area", Sale::salesArea));
        assertRefused(
                IllegalArgumentException.class,
                "cannot name a directory",
                sales -> sales.write(csv(), "sale", sale -> sale));
        assertRefused(
                IllegalArgumentException.class, "must be Unicode", sales -> sales.write(csv(), "a", sale -> "\udce9"));
        assertRefused(
                IllegalArgumentException.class,
                "one value each",
                sales -> sales.write(csv(), List.of("a", "b"), sale -> List.of(sale.id())));
        assertRefused(
                IllegalArgumentException.class,
                "too long a name",
                sales -> sales.write(csv(), "a", sale -> "/".repeat(90)));
    }

    private void assertRefused(Class<? extends Exception> kind, String words, Consumer<Dataset<Long, Sale>> write) {
        String message = assertThrows(kind, () -> run(write)).getMessage();
        assertTrue(message.contains(words), message);
    }

    private Output<Object, Record> csv() {
        return Csv.rows(directory.resolve("out").toString());
    }

    private static Map<String, byte[]> run(Consumer<Dataset<Long, Sale>> write) throws Exception {
        return LocalJobRunner.run((plan, args) -> write.accept(sales(plan, AREAS.size())), 1)
                .files()
                .get("main");
    }

    public static final class OneForEach implements Program {
        @Override
        public void define(Plan plan, Args args) {
            sales(plan, Integer.parseInt(args.get(1))).write(Csv.rows(args.get(0)), "id", Sale::id);
        }
    }

    /** Its manifest has several pieces. {@code -Drondo.directories=100000} tries more. */
    @Test
    @Tag("full")
    void oneTaskFillsManyDirectories(MiniCluster cluster) throws Exception {
        int count = Integer.getInteger("rondo.directories", 1_000);
        Path out = directory.resolve("many");
        cluster.run(TestJob.of(OneForEach.class, out, count));
        assertTrue(LongStream.range(0, count)
                .allMatch(id -> Files.exists(out.resolve("id=" + id).resolve("part-m-00000.csv"))));
        cluster.run(TestJob.of(OneForEach.class, "rondo:/many", count));
        assertEquals(count + 1, cluster.store().list("/many").size());
    }
}
