package io.rondo.minicluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.local.TestJob;
import io.rondo.engine.planned.job.JobClassLoader;
import io.rondo.formats.Avro;
import io.rondo.formats.Csv;
import io.rondo.formats.Json;
import io.rondo.formats.Parquet;
import io.rondo.formats.parquet.Where;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@MiniClusterTest(shared = true)
@Tag("slow")
class FormatJobsTest {
    record Order(long orderId, String note) {}

    @TempDir
    Path directory;

    /** Writes the orders of a CSV file in the three other formats. */
    public static final class Convert implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Csv.rows(args.get(0), Order.class))
                    .write(Parquet.rows(args.get(1) + "-parquet").compressed("zstd"))
                    .write(Avro.rows(args.get(1) + "-avro"))
                    .write(Json.rows(args.get(1) + "-json").compressed("gzip"));
        }
    }

    /** Sorts what {@link Convert} wrote into CSV. */
    public static final class Gather implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Parquet.rows(args.get(0) + "-parquet", Order.class, Where.lessThan("orderId", 10)))
                    .union(plan.read(Avro.rows(args.get(0) + "-avro", Order.class)))
                    .union(plan.read(Json.rows(args.get(0) + "-json", Order.class)))
                    .keyBy(Order::orderId)
                    .sorted()
                    .write(Csv.rows(args.get(1)));
        }
    }

    @Test
    void rowsPassThroughAllFormats(MiniCluster cluster) throws IOException {
        List<String> given = new ArrayList<>(List.of("order_id,note"));
        List<String> expected = new ArrayList<>(List.of("orderId,note"));
        for (int id = 0; id < 20_000; id++) {
            String line =
                    id + ",\"a, " + UUID.nameUUIDFromBytes(String.valueOf(id).getBytes(StandardCharsets.UTF_8)) + "\"";
            given.add(line);
            expected.addAll(Collections.nCopies(id < 10 ? 3 : 2, line));
        }
        Path input = directory.resolve("orders.csv.bz2"); // a plain file would be cut only if it were large
        try (var out = new BZip2CompressorOutputStream(Files.newOutputStream(input), 1)) {
            out.write(String.join("\n", given).getBytes(StandardCharsets.UTF_8));
        }
        cluster.run(
                TestJob.of(Convert.class, input, directory.resolve("orders")).setting("rondo.split-size", "1m"));
        cluster.run(TestJob.of(Gather.class, directory.resolve("orders"), directory.resolve("out"))
                .reducers(1));

        assertTrue(Files.exists(directory.resolve("orders-parquet/part-m-00001.parquet")), "the input was split");
        assertEquals(expected, Files.readAllLines(directory.resolve("out/part-r-00000.csv")));
    }

    @Test
    void aBadValueIsTheUsersErrorAndLeavesNoOutput(MiniCluster cluster) throws IOException {
        Path input = Files.writeString(directory.resolve("orders.csv"), "order_id,note\n1,a\ntwo,b\n");
        var failure = cluster.outcome(TestJob.of(Convert.class, input, directory.resolve("orders")))
                .failure();

        assertEquals("USER", failure.kind());
        assertTrue(
                failure.message().contains("orders.csv cannot be read as CSV at line 3: in column orderId"),
                failure.message());
        assertFalse(Files.exists(directory.resolve("orders-parquet")));
    }

    @Test
    void aJobThatPacksTheFormatsGetsThoseOfTheEngine() throws Exception {
        var packed = Csv.class.getProtectionDomain().getCodeSource().getLocation();
        try (var job = new JobClassLoader(List.of(packed), getClass().getClassLoader())) {
            assertEquals(Csv.class, job.loadClass(Csv.class.getName()));
        }
    }
}
