package io.rondo.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.local.TestJob;
import io.rondo.base.error.RondoException;
import io.rondo.formats.Csv;
import io.rondo.formats.Parquet;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import io.rondo.testing.s3.Endpoint;
import io.rondo.testing.s3.FaultyProxy;
import io.rondo.testing.s3.ObjectServer;
import io.rondo.testing.s3.Request;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs that read a bucket through a proxy. */
@Tag("full")
@MiniClusterTest
class BucketInputsTest {
    private static final int ROWS = 60_000;

    private static ObjectServer server;
    private static FaultyProxy proxy;
    private static Endpoint.Restore settings;
    private static String root;
    private static long parquetBytes;

    @TempDir
    Path directory;

    record Order(long id, String note, int amount) {}

    record Amount(long id, int amount) {}

    public static final class ToParquet implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Csv.rows(args.get(0), Order.class))
                    .write(Parquet.rows(args.get(1)).compressed("none"));
        }
    }

    /** Writes each row's id and amount. */
    public static final class Amounts implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String path = args.get(0);
            if (path.endsWith(".gz")) {
                plan.read(Text.lines(path))
                        .filter(line -> !line.startsWith("id"))
                        .map(
                                (key, line, out) -> out.emit(key, line.replaceFirst(",.*,", " ")),
                                Long.class,
                                String.class)
                        .write(Text.values(args.get(1)));
            } else {
                plan.read(path.endsWith(".csv") ? Csv.rows(path, Amount.class) : Parquet.rows(path, Amount.class))
                        .map((key, row, out) -> out.emit(key, row.id() + " " + row.amount()), Long.class, String.class)
                        .write(Text.values(args.get(1)));
            }
        }
    }

    @BeforeAll
    static void start(MiniCluster cluster, @TempDir Path files) throws IOException {
        server = new ObjectServer(ObjectServer.Kind.MINIO);
        proxy = new FaultyProxy(server);
        settings = proxy.useInThisJvm();
        String bucket = server.newBucket();
        root = "s3://" + bucket + "/my data";
        String csv = IntStream.range(0, ROWS)
                .mapToObj(id -> id + "," + (id + "-").repeat(20) + "," + id % 97 + "\n")
                .collect(Collectors.joining("", "id,note,amount\n", ""));
        server.put(bucket, "my data/orders.csv", csv);
        var gzip = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(gzip)) {
            out.write(csv.getBytes(UTF_8));
        }
        server.put(bucket, "my data/orders.gz", gzip.toByteArray());
        cluster.run(TestJob.of(ToParquet.class, Files.writeString(files.resolve("in.csv"), csv), files.resolve("out")));
        for (Path part : parts(files.resolve("out"))) {
            server.put(bucket, "my data/parquet/" + part.getFileName(), Files.readAllBytes(part));
            parquetBytes += Files.size(part);
        }
    }

    @AfterAll
    static void stop() throws IOException {
        if (server != null) {
            settings.close();
            server.close();
            proxy.close();
        }
    }

    @BeforeEach
    void heal() {
        proxy.reset();
    }

    private static List<Path> parts(Path output) throws IOException {
        try (Stream<Path> files = Files.list(output)) {
            return files.filter(file -> file.getFileName().toString().startsWith("part-"))
                    .toList();
        }
    }

    private void readsAllRows(MiniCluster cluster, String path) throws IOException {
        cluster.run(TestJob.of(Amounts.class, root + path, directory.resolve("out")));
        List<String> lines = new ArrayList<>();
        for (Path part : parts(directory.resolve("out"))) {
            lines.addAll(Files.readAllLines(part));
        }
        lines.sort(null);
        assertEquals(
                IntStream.range(0, ROWS)
                        .mapToObj(id -> id + " " + id % 97)
                        .sorted()
                        .toList(),
                lines);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/orders.csv", "/*.gz", "/parquet"})
    void faultsDoNotChangeTheResult(String path, MiniCluster cluster) throws IOException {
        for (String operation : List.of("GetObject", "ListObjectsV2")) {
            proxy.on(operation).nth(1).slowDown();
            proxy.on(operation).nth(2).errorWithin200();
            proxy.on(operation).nth(3).cutBody(100);
            proxy.on(operation).nth(4).loseReply();
        }
        FaultyProxy.Rule cut = proxy.on("GetObject").from(5).cutBody(200_000).delay(Duration.ofMillis(20));
        readsAllRows(cluster, path);
        assertTrue(cut.hits() > 0);
    }

    @Test
    void onlyTheNeededColumnsAreFetched(MiniCluster cluster) throws IOException {
        readsAllRows(cluster, "/parquet");
        long fetched = 0;
        for (Request request : proxy.requests("GetObject")) {
            String[] range = request.header("Range").split("[=-]", -1);
            fetched += Long.parseLong(range[2]) - Long.parseLong(range[1]) + 1;
        }
        assertTrue(fetched < parquetBytes / 6, fetched + " of " + parquetBytes);
    }

    @Test
    void aMissingBucketIsRefusedAtSubmission(MiniCluster cluster) {
        TestJob job = TestJob.of(Amounts.class, "s3a://missing/a.csv", directory.resolve("out"));
        assertEquals(
                "no-such-bucket",
                assertThrows(RondoException.class, () -> cluster.submit(job)).code());
    }

    @Test
    void anEndpointThatDoesNotAnswerIsRefusedAtSubmission(MiniCluster cluster) throws IOException {
        FaultyProxy closed = new FaultyProxy(server);
        Endpoint.Restore restore = closed.useInThisJvm();
        try (restore) {
            closed.close();
            TestJob job = TestJob.of(Amounts.class, root + "/orders.csv", directory.resolve("out"));
            assertEquals(
                    "bucket-unreachable",
                    assertThrows(RondoException.class, () -> cluster.submit(job))
                            .code());
        }
    }
}
