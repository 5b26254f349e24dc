package io.rondo.minicluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Reducer;
import io.rondo.api.Text;
import io.rondo.api.local.TestJob;
import io.rondo.base.config.Settings;
import io.rondo.dfs.client.FileStore;
import io.rondo.formats.Csv;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.AttemptRun;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.testing.Conditions;
import io.rondo.web.pages.ClusterClients;
import io.rondo.web.pages.Parameters;
import io.rondo.web.pages.Routes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the pages say of a slow task, of a killed one, and of a lost worker. */
@Tag("slow")
class TruthfulPagesTest {
    private static final int RECORDS = 50;
    private static final int SLOW = 30;

    private static MiniCluster cluster;
    private static JobClient jobs;

    public record Row(int number) {}

    /** Has one task that stays at a record, long before the end of its first batch. */
    public static final class Slow implements Program {
        @Override
        public void define(Plan plan, Args args) {
            var lines = Text.lines("rondo:/lines");
            var out = Text.table("rondo:/" + args.get(0));
            switch (args.get(0)) {
                case "mapper" -> plan.read(lines).map(SlowMapper.class).write(out);
                case "lambda" ->
                    plan.read(lines)
                            .map((String line) -> pass(Integer.parseInt(line)))
                            .write(out);
                case "rows" ->
                    plan.read(Csv.rows("rondo:/rows.csv", Row.class))
                            .map((Row row) -> pass(row.number()))
                            .write(out);
                default ->
                    plan.read(lines)
                            .keyBy((String line) -> line)
                            .reducers(1)
                            .reduce(SlowReducer.class)
                            .write(out);
            }
        }
    }

    public static final class SlowMapper implements Mapper<Long, String, Long, Integer> {
        @Override
        public void map(Long offset, String line, Emitter<Long, Integer> out) throws InterruptedException {
            out.emit(offset, pass(Integer.parseInt(line)));
        }
    }

    public static final class SlowReducer implements Reducer<String, String, String, Integer> {
        @Override
        public void reduce(String line, Iterable<String> same, Emitter<String, Integer> out)
                throws InterruptedException {
            out.emit(line, pass(Integer.parseInt(line)));
        }
    }

    private static int pass(int number) throws InterruptedException {
        if (number == SLOW) {
            new CountDownLatch(1).await();
        }
        return number;
    }

    @BeforeAll
    static void start() throws IOException {
        cluster = MiniCluster.start(MiniClusterSettings.small());
        jobs = cluster.protocols().jobs();
        String lines =
                IntStream.range(0, RECORDS).mapToObj(i -> "%02d\n".formatted(i)).collect(Collectors.joining());
        write("/lines", lines);
        write(
                "/rows.csv",
                "number\n" + IntStream.range(0, RECORDS).mapToObj(i -> i + "\n").collect(Collectors.joining()));
    }

    private static void write(String path, String text) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        try (FileStore.StoreOutput out = cluster.store().create(path, false)) {
            out.write(bytes, 0, bytes.length);
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static String page(MiniCluster of, Map<String, String> parameters, String... path) {
        ClusterClients clients = new ClusterClients(
                of.store(), of.protocols().jobs(), of.protocols().namespace());
        return Routes.page(List.of(path), new Parameters(parameters), clients)
                .orElseThrow()
                .main()
                .toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"mapper", "lambda", "rows", "reducer"})
    void aSlowTaskShowsHowFarItIsAndIsCancelledByAKill(String kind) {
        boolean reduces = kind.equals("reducer");
        String job = cluster.submit(TestJob.of(Slow.class, kind));
        String read = "has read " + (reduces ? SLOW + 1 : SLOW) + " records";

        Conditions.until(read, () -> page(cluster, Map.of(), "jobs", job).contains(read));

        JobStatus status = jobs.status(job);
        jobs.kill(job, "It was seen.");
        double fraction = (reduces ? status.reduces() : status.maps()).fraction();
        assertEquals(reduces ? 0.4 + 0.6 * SLOW / RECORDS : (double) SLOW / RECORDS, fraction, 0.1);
        assertTrue(page(cluster, Map.of("name", job), "jobs").contains("/jobs/" + job));

        jobs.await(job, any -> {});
        assertEquals(
                List.of(AttemptRun.Outcome.CANCELLED),
                jobs.profile(job).timeline().attempts().stream()
                        .map(AttemptRun::outcome)
                        .filter(outcome -> outcome != AttemptRun.Outcome.SUCCEEDED)
                        .toList());
    }

    @Test
    void aLostWorkerKeepsItsRow() {
        try (MiniCluster own = MiniCluster.start(
                MiniClusterSettings.small().with(1, 1, 2).with(Settings.of(Map.of("rondo.worker-timeout", "4s"))))) {
            Conditions.until(
                    "both have registered",
                    () -> own.protocols().jobs().workers().size() == 2);
            own.stopWorker(1);

            Conditions.until("one is shown as lost", () -> {
                String page = page(own, Map.of(), "workers");
                return page.contains("1 of 2") && page.contains(">lost<");
            });
        }
    }
}
