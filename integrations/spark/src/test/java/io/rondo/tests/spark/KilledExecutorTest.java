package io.rondo.tests.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.client.Rondo;
import io.rondo.iceberg.Iceberg;
import io.rondo.iceberg.IcebergTable;
import io.rondo.jdbc.Jdbc;
import io.rondo.testing.postgres.Postgres;
import io.rondo.testing.s3.Endpoint;
import io.rondo.testing.s3.ObjectServer;
import io.rondo.tests.spark.SparkProcess.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * On a standalone cluster, an executor gets {@code kill -9} while it writes a bucket, two Iceberg tables and a table of
 * PostgreSQL. Its map outputs are lost with it.
 */
@Tag("faults")
@Timeout(900)
class KilledExecutorTest {
    private static final int ROWS = 20_000;
    private static final List<String> TABLES = List.of("first", "second");

    @TempDir
    Path directory;

    public record Row(long id) {}

    /** Takes a bucket, a database, and a directory in which one attempt leaves its process's id and then waits. */
    static final class FourOutputs implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Path signals = Path.of(args.get(2));
            var rows = plan.read(Range.of(ROWS, 4))
                    .mapWithKey((id, nothing) -> id)
                    .groupBy(id -> id)
                    .reducers(4)
                    .count()
                    .mapWithKey((id, count) -> {
                        if (id == ROWS * 3 / 4) {
                            awaitKillOnce(signals);
                        }
                        return new Row(id * count);
                    });
            rows.mapWithKey((id, row) -> row.id()).write(Text.values(args.get(0) + "/out"));
            TABLES.forEach(
                    name -> rows.write(table(args, name).append(Row.class).creatingTable()));
            rows.write(Jdbc.database(args.get(1)).table("numbers", Row.class));
        }

        private static void awaitKillOnce(Path signals) throws IOException, InterruptedException {
            if (!Files.exists(signals.resolve("pid"))) {
                Path begun = Files.writeString(
                        signals.resolve("begun"), "" + ProcessHandle.current().pid());
                Files.move(begun, signals.resolve("pid"));
                new CountDownLatch(1).await();
            }
        }
    }

    /** Copies the tables to text. */
    static final class ReadTables implements Program {
        @Override
        public void define(Plan plan, Args args) {
            TABLES.forEach(name -> plan.read(table(args, name).read(Row.class))
                    .mapWithKey((position, row) -> row.id())
                    .write(Text.values(args.get(0) + "/" + name)));
        }
    }

    private static IcebergTable table(Args args, String name) {
        return Iceberg.jdbc(args.get(1), args.get(0) + "/lake").table("shop." + name);
    }

    @Test
    void eachOutputHasEachRowOnce() throws Exception {
        try (ObjectServer objects = new ObjectServer(ObjectServer.Kind.MINIO);
                Postgres database = new Postgres();
                StandaloneCluster cluster = new StandaloneCluster(directory, objects.environment())) {
            cluster.start();
            String bucket = objects.newBucket();
            String url = database.url();
            Postgres.sql(url, "CREATE TABLE numbers (id bigint)");
            List<String> javaOptions =
                    new ArrayList<>(List.of("-Dspark.driver.host=127.0.0.1", "-Dspark.ui.enabled=false"));
            objects.properties().forEach((name, value) -> javaOptions.add("-D" + name + "=" + value));
            try (SparkProcess spark = new SparkProcess(
                    Launcher.SPARK_SUBMIT,
                    directory,
                    cluster.url(),
                    javaOptions,
                    List.of(),
                    FourOutputs.class,
                    "s3://" + bucket,
                    url,
                    directory.toString())) {
                Path pid = directory.resolve("pid");
                spark.await(pid);
                if (Files.exists(pid)) {
                    cluster.killExecutor(Long.parseLong(Files.readString(pid)));
                }
                spark.ends(0);
                assertTrue(Files.exists(pid), "an executor was killed");
            }

            assertEquals(List.of(), objects.pendingUploads(bucket));
            assertEquals(List.of(), Postgres.leftovers(url));
            assertEquals(
                    List.of(),
                    objects.keys(bucket).stream()
                            .filter(key -> key.contains("rondo"))
                            .toList());
            Endpoint.Restore settings = objects.useInThisJvm();
            try (settings;
                    Rondo rondo = Rondo.embedded(Map.of())) {
                rondo.run(ReadTables.class, "s3://" + bucket, url);
            }
            List<String> all =
                    LongStream.range(0, ROWS).mapToObj(String::valueOf).sorted().toList();
            assertEquals(
                    all,
                    Postgres.sql(url, "SELECT id FROM numbers").stream()
                            .sorted()
                            .toList());
            for (String output : List.of("out", "first", "second")) {
                List<String> lines = objects.keys(bucket).stream()
                        .filter(key -> key.startsWith(output + "/part-"))
                        .flatMap(key -> objects.text(bucket, key).lines())
                        .sorted()
                        .toList();
                assertEquals(all, lines, output);
            }
        }
    }
}
