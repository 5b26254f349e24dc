package io.rondo.minicluster.connectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Output;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.SaveMode;
import io.rondo.api.Text;
import io.rondo.base.error.RondoException;
import io.rondo.formats.Avro;
import io.rondo.formats.Csv;
import io.rondo.formats.Parquet;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole jobs that add to a directory or replace what they read, on a disk and in the store. */
@MiniClusterTest(shared = true)
class SaveModesTest {
    @TempDir
    Path directory;

    record Sale(long day, String run) {}

    record Other(long day, long run, String more) {}

    private static Output<Object, Record> rows(String path, String mode) {
        Output<Object, Record> output = path.endsWith("avro")
                ? Avro.rows(path)
                : path.endsWith("parquet") ? Parquet.rows(path) : Csv.rows(path);
        return output.mode(SaveMode.valueOf(mode));
    }

    /** Writes one sale for each of the days that the first argument has as digits. */
    static final class Sales implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String days = args.get(0);
            Dataset<Long, Sale> sales = plan.read(Range.of(9, 1))
                    .mapWithKey((day, nothing) -> new Sale(day, days))
                    .filter(sale -> days.contains(String.valueOf(sale.day())));
            Output<Object, Record> output = rows(args.get(1), args.get(2));
            if (args.get(3).isEmpty()) {
                sales.write(output);
            } else {
                sales.write(output, args.get(3), Sale::day);
            }
        }
    }

    static final class Others implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Dataset<Long, Other> others = plan.read(Range.of(1, 1)).mapWithKey((day, nothing) -> new Other(day, 0, ""));
            others.write(
                    args.get(1).equals("text")
                            ? Text.values(args.get(0)).mode(SaveMode.APPEND)
                            : rows(args.get(0), "APPEND"));
        }
    }

    static final class Marked implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Csv.rows(args.get(0), Sale.class))
                    .map(sale -> new Sale(sale.day(), sale.run() + "!"))
                    .write(rows(args.get(1), args.get(2)), "day", Sale::day);
        }
    }

    static final class Listed implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Csv.rows(args.get(0), Sale.class))
                    .map(sale -> sale.day() + ":" + sale.run())
                    .top(99, text -> text)
                    .write(Text.values(args.get(1)));
        }
    }

    private static void run(MiniCluster cluster, Class<? extends Program> program, String... args) {
        JobStatus end = cluster.run(program, 1, args);
        assertEquals(JobState.SUCCEEDED, end.state(), () -> String.valueOf(end.failure()));
    }

    private String read(MiniCluster cluster, String output) throws IOException {
        Path list = directory.resolve(UUID.randomUUID().toString());
        run(cluster, Listed.class, output, list.toString());
        return String.join(
                " ",
                Files.readAllLines(list.resolve("part-r-00000")).stream()
                        .sorted()
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"rondo:", "file:"})
    void daysAreAddedReplacedAndRewritten(String scheme, MiniCluster cluster) throws IOException {
        String out = scheme + directory + "/out";
        run(cluster, Sales.class, "12", out, "APPEND", "day");
        run(cluster, Sales.class, "23", out, "APPEND", "day");
        assertEquals("1:12 2:12 2:23 3:23", read(cluster, out));
        run(cluster, Sales.class, "24", out, "OVERWRITE_PARTITIONS", "day");
        run(cluster, Sales.class, "none", out, "OVERWRITE_PARTITIONS", "day");
        run(cluster, Marked.class, out + "/day=3", out, "OVERWRITE_PARTITIONS");
        run(cluster, Marked.class, out, out, "OVERWRITE");
        assertEquals("1:12! 2:24! 3:23!! 4:24!", read(cluster, out));
        assertDiffers("into directories month=…", () -> run(cluster, Sales.class, "1", out, "APPEND", "month"));
        assertDiffers("no directories", () -> run(cluster, Sales.class, "1", out, "OVERWRITE_PARTITIONS", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "avro", "parquet"})
    void noEmptyFileAndNoOtherKindOfFileIsAdded(String format, MiniCluster cluster) throws IOException {
        String out = directory.resolve(format).toString();
        run(cluster, Sales.class, "1", out, "ERROR_IF_EXISTS", "");
        run(cluster, Sales.class, "none", out, "APPEND", "");
        run(cluster, Sales.class, "2", out, "APPEND", "");
        try (Stream<Path> files = Files.list(Path.of(out))) {
            assertEquals(
                    List.of("_SUCCESS", "part-m-00000-ID." + format, "part-m-00000." + format),
                    files.map(file -> file.getFileName().toString().replaceFirst("-[0-9a-f-]{36}[.]", "-ID."))
                            .sorted()
                            .toList());
        }
        assertDiffers("more", () -> run(cluster, Others.class, out, "rows"));
        assertDiffers("another format", () -> run(cluster, Others.class, out, "text"));
        assertDiffers("into directories day=…", () -> run(cluster, Sales.class, "1", out, "APPEND", "day"));
    }

    private static void assertDiffers(String words, Runnable job) {
        RondoException refused = assertThrows(RondoException.class, job::run);
        assertEquals("output-differs", refused.code());
        assertTrue(refused.getMessage().contains(words), refused.getMessage());
    }
}
