package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.log.Warnings;
import io.rondo.jdbc.Jdbc;
import io.rondo.jdbc.WriteMode;
import io.rondo.tests.jdbc.WrittenDatabases.Kind;
import io.rondo.tests.jdbc.WrittenDatabases.Schema;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Incremental reads and upserts run {@code rondo.runs} times beside {@link BusyClients}. Each change to the orders must
 * reach their mirrors unless a run has found it, and each amount must be in the totals unless a client has taken it out.
 */
@Tag("full")
@Isolated("diverts the log")
class BusyTablesTest {
    private static final int RUNS = Integer.getInteger("rondo.runs", 12);
    private static final int RUNS_PER_CHECK = 4;

    private static WrittenDatabases databases;

    private final long seed = Long.getLong("rondo.seed", System.nanoTime());
    private Schema schema;
    private Jdbc database;

    record Order(long id, long version) {}

    record Total(long id, long amount) {}

    /** A copy of the orders that follows one of their times. */
    private final class Mirror {
        private final String table;
        private final IncrementalRuns<Order> runs;
        private final List<String> warnings = new ArrayList<>();
        private final Set<String> reported = new TreeSet<>();

        Mirror(String column) {
            table = "by_" + column;
            runs = new IncrementalRuns<>(database, "orders", column, Order.class);
            schema.sql("CREATE TABLE " + table + " (id bigint PRIMARY KEY, version bigint)");
        }

        void follow() throws Exception {
            List<Order> rows;
            Warnings.Watch accepting = Warnings.watch(Map.of("rondo.accept", "rows-below-position,rows-read-twice"));
            try (accepting) {
                rows = runs.nextInSnapshot();
            }
            // That a row comes again neither is a false alarm nor excuses a loss.
            runs.warnings.stream()
                    .filter(text -> !text.contains("rows-read-twice"))
                    .forEach(warnings::add);
            if (!rows.isEmpty()) {
                upsert(table, Order.class, WriteMode.upsert("id"), rows);
            }
        }

        /** @param backdated whether a client has written behind the position since the last check */
        void check(Map<Long, Long> model, boolean backdated) throws Exception {
            follow();
            Set<String> lost = new TreeSet<>();
            model.forEach((id, version) -> lost.add(id + " " + version));
            schema.sql("SELECT concat(id, ' ', version) FROM " + table).forEach(lost::remove);
            lost.removeAll(reported);
            assertTrue(lost.isEmpty() || !warnings.isEmpty(), table + " lacks " + lost + ", seed " + seed);
            // MariaDB shows no statement that has taken its time and not yet written its row.
            if (!schema.kind().isMariaDb()) {
                assertEquals(backdated ? 1 : 0, lost.size(), table + " lacks " + lost + ", seed " + seed);
                assertTrue(backdated || warnings.isEmpty(), warnings + ", seed " + seed);
            }
            reported.addAll(lost);
            warnings.clear();
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) {
        databases = new WrittenDatabases(directory);
    }

    @AfterAll
    static void stop() throws IOException {
        databases.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRES", "POSTGRES_XA", "MARIADB", "MARIADB_AS_MYSQL"})
    void noChangeIsLostWithoutAWord(Kind kind) throws Exception {
        schema = databases.newSchema(kind);
        database = Jdbc.database(schema.url());
        String time = kind.isPostgres() ? "timestamptz" : "timestamp";
        schema.sql("CREATE TABLE orders (id bigint PRIMARY KEY, version bigint, coarse " + time + "(0) NOT NULL, fine "
                + time + "(6) NOT NULL); CREATE TABLE totals (id bigint PRIMARY KEY, amount bigint)");
        List<Mirror> mirrors = List.of(new Mirror("coarse"), new Mirror("fine"));
        List<Total> ones = LongStream.range(0, BusyClients.TOTALS)
                .mapToObj(id -> new Total(id, 1))
                .toList();
        try (BusyClients clients = new BusyClients(schema.url(), seed)) {
            boolean backdated = false;
            for (int run = 1; run <= RUNS; run++) {
                for (Mirror mirror : mirrors) {
                    clients.changeOrders();
                    mirror.follow();
                }
                try (Job<Total> job = new Job<>(database.table(
                        "totals", Total.class, WriteMode.upsert("id").adding("amount")))) {
                    clients.awaitRest(); // or the next transactions would come only after the upsert
                    commit(job, ones, clients::changeTotals);
                }
                if (run % (3 * RUNS_PER_CHECK) == RUNS_PER_CHECK + 2) {
                    clients.backdateAnOrder();
                    backdated = true;
                }
                if (run % RUNS_PER_CHECK == 0) {
                    clients.awaitRest();
                    for (Mirror mirror : mirrors) {
                        mirror.check(clients.orders, backdated);
                    }
                    backdated = false;
                    assertEquals(
                            List.of(Long.toString((long) run * ones.size() + clients.amount.get())),
                            schema.sql("SELECT coalesce(sum(amount), 0) FROM totals"),
                            "the totals after run " + run + ", seed " + seed);
                }
            }
            System.out.println(kind.title + ": " + RUNS + " runs beside " + clients.commits + " commits; lost and"
                    + " reported: "
                    + mirrors.stream().map(one -> one.reported.size()).toList() + " of "
                    + clients.backdated + " backdated");
        }
        assertEquals(List.of(), schema.leftovers());
    }

    private <R extends Record> void upsert(String table, Class<R> type, WriteMode mode, List<R> rows) throws Exception {
        try (Job<R> job = new Job<>(database.table(table, type, mode))) {
            commit(job, rows, () -> {});
        }
    }

    private static <R> void commit(Job<R> job, List<R> rows, Runnable beforeStep) throws Exception {
        String receipt = job.stage(rows);
        beforeStep.run();
        job.prepare(receipt);
        beforeStep.run();
        job.publish();
    }
}
