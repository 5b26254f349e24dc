package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.RejectLimit;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.base.rpc.Address;
import io.rondo.formats.Csv;
import io.rondo.formats.Json;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import io.rondo.web.WebServer;
import io.rondo.web.pages.ClusterClients;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that works on batches sets aside what the local runner does. */
@MiniClusterTest(shared = true)
class RejectedRowsTest {
    private static final int LINES = 2500;
    private static final String TOKEN = "5eed".repeat(16);

    @TempDir
    Path directory;

    record Sale(int line, int shop, String code, double unused) {}

    /** Every hundredth row is bad, in turn in a column that no step uses, in a row that the filter drops, and whole. */
    @BeforeEach
    void writeSales() throws IOException {
        StringBuilder text = new StringBuilder("line,shop,code,unused\n");
        for (int line = 2; line <= LINES; line++) {
            String rest = switch (line % 300) {
                case 0 -> ",1,7,oops";
                case 100 -> ",0,7,";
                case 200 -> ",1";
                default -> "," + line % 4 + (line % 1000 == 1 ? ",seven" : ",7") + ",0.5";
            };
            text.append(line).append(rest).append('\n');
        }
        Files.writeString(directory.resolve("sales.csv"), text);
    }

    /** Reads its input in two stages. The first attempt that gets to line 2001 fails, if a file says so. */
    public static final class Sales implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String at = args.get(0);
            var codes = plan.read(Csv.rows(at + "/sales.csv", Sale.class))
                    .filter(sale -> sale.shop() > 0)
                    .mapWithRejects(sale -> code(sale, at), RejectLimit.NONE, NumberFormatException.class);
            codes.accepted().write(Text.values(at + "/codes"));
            codes.rejects().write(Json.rows(at + "/bad-codes"));
            plan.read(Csv.rows(at + "/sales.csv", Sale.class))
                    .filter(sale -> sale.shop() > 0)
                    .groupBy(Sale::shop)
                    .count()
                    .write(Text.table(at + "/shops"));
        }

        private static int code(Sale sale, String at) throws IOException {
            if (sale.line() == 2001 && Files.deleteIfExists(Path.of(at, "fail-once"))) {
                throw new IllegalStateException("as told");
            }
            return Integer.parseInt(sale.code());
        }
    }

    private TestJob job() {
        return TestJob.of(Sales.class, directory)
                .setting("rondo.rejects", directory.resolve("bad"))
                .setting("rondo.batch-threshold", 0) // a task then reads several splits
                .setting("rondo.split-size", "16k")
                .reducers(1);
    }

    private String text(String output) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.list(directory.resolve(output))) {
            for (Path file : files.sorted().toList()) {
                text.append(file.getFileName().toString().startsWith("part-") ? Files.readString(file) : "");
            }
        }
        return text.toString();
    }

    @Test
    void rowsRejectsAndCountsAreTheSameThoughAnAttemptFails(MiniCluster cluster) throws Exception {
        LocalJobRunner.Result local = LocalJobRunner.run(job());
        Path marker = Files.createFile(directory.resolve("fail-once"));
        var end = cluster.run(job());

        assertFalse(Files.exists(marker), "an attempt has failed");
        assertEquals(25 + 2, end.counters().get("rondo.rejected-rows"));
        assertEquals(25, text("bad").lines().count());
        assertTrue(text("bad").contains("\"line\":2400,\"text\":\"2400,1,7,oops\",\"column\":\"unused\""));
        assertTrue(text("bad-codes").contains("\"line\":2001,\"text\":\"2001,1,seven,0.5\""));
        assertEquals(
                Stream.of("main", "main-2", "main-3", "rejects")
                        .map(local::text)
                        .toList(),
                List.of(text("codes"), text("bad-codes"), text("shops"), text("bad")));
        assertTrue(page(cluster, end.job()).contains("It set 27 bad rows aside."));
    }

    private static String page(MiniCluster cluster, String job) throws IOException {
        ClusterClients clients = new ClusterClients(
                cluster.store(), cluster.protocols().jobs(), cluster.protocols().namespace());
        try (WebServer server = WebServer.start(new Address("127.0.0.1", 0), "localhost", TOKEN, clients, () -> true)) {
            URLConnection request = URI.create("http://" + server.address() + "/jobs/" + job)
                    .toURL()
                    .openConnection(Proxy.NO_PROXY);
            request.setRequestProperty("Authorization", "Bearer " + TOKEN);
            try (InputStream in = request.getInputStream()) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        }
    }

    @Test
    void tooManyLeaveNoOutput(MiniCluster cluster) throws IOException {
        var failure = cluster.outcome(job().setting("rondo.max-rejects", 24)).failure();

        assertEquals("input-rejected", failure.code());
        assertTrue(failure.message().startsWith("25 rows are bad, and the limit is 24."), failure.message());
        assertTrue(failure.message().contains("at line 100: in column unused"), failure.message());
        for (String output : List.of("codes", "bad-codes", "shops", "bad")) {
            assertFalse(Files.exists(directory.resolve(output)), output);
        }
    }
}
