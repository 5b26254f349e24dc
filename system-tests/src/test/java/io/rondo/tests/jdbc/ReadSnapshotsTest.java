package io.rondo.tests.jdbc;

import static io.rondo.tests.jdbc.Databases.bySplit;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.client.Job;
import io.rondo.client.Rondo;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.planned.io.HeldResources;
import io.rondo.jdbc.Jdbc;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.testing.Conditions;
import io.rondo.testing.database.Clients;
import io.rondo.testing.postgres.PgBouncer;
import io.rondo.testing.postgres.Postgres;
import io.rondo.tests.jdbc.Databases.Kind;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All tasks of a job see PostgreSQL at one moment, or the job fails. */
@Tag("full")
class ReadSnapshotsTest extends ReadDatabases {
    private static void assertOneSnapshotWhileHeld(String url, String table, Callable<?> awaitChange) throws Exception {
        fill(Kind.POSTGRES, table, ROWS);
        awaitChange.call();
        Planned<?> planned;
        try (HeldResources held = new HeldResources()) {
            planned = Planned.of(Jdbc.database(url).rows(table, Row.class), held);
            Planned<?> second = Planned.of(Jdbc.database(url).rows(table, List.of(), Row.class), held);
            sql(Kind.POSTGRES, "DELETE FROM " + table + " WHERE n > 10");
            awaitChange.call();
            assertEquals(upTo(ROWS), planned.rows());
            assertEquals(upTo(ROWS), second.rows());
        }
        assertEquals(upTo(10), refusedAndAccepted(Finding.SOURCE_CHANGED, "--detach", planned::rows));
    }

    @Test
    void allTasksReadOneSnapshotUntilTheSubmitterLetsGo() throws Exception {
        assertOneSnapshotWhileHeld(databases.url(Kind.POSTGRES), "direct", () -> null);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withoutItsSnapshotATaskFailsOnlyIfItsRowsHaveChanged(boolean neverHeld) throws Exception {
        Kind kind = Kind.POSTGRES;
        sql(kind, "DROP TABLE IF EXISTS lost, aside");
        fill(kind, "lost", ROWS);
        Jdbc database = neverHeld ? jdbc(kind).maxConnections(1) : jdbc(kind);
        Planned<?> table;
        Planned<?> query;
        try (HeldResources held = new HeldResources()) {
            table = Planned.of(database.rows("lost", Row.class), held);
            query = Planned.of(database.rows("(SELECT n FROM lost) q", "n", Row.class), held);
        }
        try (Warnings.Watch watch = Warnings.watch()) {
            fill(kind, "aside", 1);
            sql(kind, "INSERT INTO lost VALUES (1000)");
            assertEquals(upTo(ROWS), table.rows());
            assertEquals(List.of(), watch.given());
        }
        sql(kind, "UPDATE lost SET n = -n WHERE n = 100");
        assertRefused(Finding.SOURCE_CHANGED, "has changed since", table::rows);
        assertRefused(Finding.SOURCE_CHANGED, "has changed since", query::rows);
    }

    @Test
    void aStandbyGivesASnapshotToo() throws Exception {
        try (Postgres standby = databases.postgres().newStandby()) {
            assertOneSnapshotWhileHeld(standby.url(), "mirrored", () -> {
                String written = Postgres.sql(databases.url(Kind.POSTGRES), "SELECT pg_current_wal_lsn()")
                        .get(0);
                Conditions.until(
                        "the standby has caught up",
                        () -> !Postgres.sql(standby.url(), "SELECT pg_last_wal_replay_lsn() < '" + written + "'")
                                .contains("t"));
                return null;
            });
        }
    }

    @Test
    @Tag("smoke")
    void aPoolerGivesASnapshotAndKeepsNothingOfIt() throws Exception {
        try (PgBouncer pooler = new PgBouncer(databases.postgres(), 2)) {
            assertOneSnapshotWhileHeld(pooler.url(), "pooled", () -> null);
            bySplit(Jdbc.database(pooler.url()).maxConnections(2).rows("pooled", Row.class), 5);
            String left = "SELECT name FROM pg_settings WHERE source = 'session' AND name NOT IN ('application_name',"
                    + " 'TimeZone', 'DateStyle', 'client_encoding') UNION ALL SELECT name FROM pg_prepared_statements"
                    + " UNION ALL SELECT mode FROM pg_locks WHERE locktype = 'advisory'";
            try (Connection one = DriverManager.getConnection(pooler.url() + "&prepareThreshold=0");
                    Connection other = DriverManager.getConnection(pooler.url() + "&prepareThreshold=0")) {
                for (Connection each : List.of(one, other)) {
                    each.setAutoCommit(false);
                    assertEquals(List.of(), Postgres.sql(each, left));
                }
            }
        }
    }

    @Test
    void aTruncationAfterTheSnapshotIsNotTakenForAnEmptyTable() throws Exception {
        fill(Kind.POSTGRES, "emptied", ROWS);
        try (HeldResources held = new HeldResources()) {
            Planned<?> planned = Planned.of(jdbc(Kind.POSTGRES).rows("emptied", Row.class), held);
            sql(Kind.POSTGRES, "TRUNCATE emptied; INSERT INTO emptied VALUES (1)");
            assertSays("truncated", assertThrows(ConnectorRefusal.class, planned::rows));
        }
    }

    /** Runs a statement before it passes on each first row of a task. */
    public static final class Disturbed implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String url = args.get(0);
            String statement = args.get(2);
            plan.read(Jdbc.database(url + "&ApplicationName=job").rows(args.get(1), Row.class))
                    .map(row -> {
                        if (row.n() % 20 == 1) {
                            Clients.sql(url, statement);
                        }
                        return row.n();
                    })
                    .write(Text.values(args.get(3)));
        }
    }

    private static Job submit(Rondo rondo, String table, String statement, Path out) throws Exception {
        return rondo.job(Disturbed.class, databases.url(Kind.POSTGRES), table, statement, out.toString())
                .setting("rondo.split-size", "2000")
                .submit();
    }

    private static List<Integer> written(Path out) throws IOException {
        List<Integer> all = new ArrayList<>();
        try (DirectoryStream<Path> parts = Files.newDirectoryStream(out, "part-*")) {
            for (Path part : parts) {
                Files.readAllLines(part).forEach(line -> all.add(Integer.valueOf(line)));
            }
        }
        return all.stream().sorted().toList();
    }

    private static void awaitNo(String session) throws Exception {
        try (Connection watcher = DriverManager.getConnection(databases.url(Kind.POSTGRES))) {
            String query = "SELECT 1 FROM pg_stat_activity WHERE application_name = 'job' AND " + session;
            Conditions.until(
                    "no session has " + session,
                    () -> Clients.sql(watcher, query).isEmpty());
        }
    }

    @Test
    void aJobReadsOneSnapshotWhichEndsWithItThoughNobodyWaits(@TempDir Path directory) throws Exception {
        fill(Kind.POSTGRES, "shrinking", ROWS);
        try (Rondo rondo = Rondo.embedded()) {
            Job job = submit(rondo, "shrinking", "DELETE FROM shrinking", directory.resolve("out"));
            awaitNo("true");
            job.await();
        }
        assertEquals(upTo(ROWS), written(directory.resolve("out")));
    }

    @Test
    void aJobOutlivesItsSubmitterAndTheSnapshot(@TempDir Path directory) throws Exception {
        fill(Kind.POSTGRES, "detached", ROWS);
        try (MiniCluster cluster = MiniCluster.start(MiniClusterSettings.small());
                Connection gate = DriverManager.getConnection(databases.url(Kind.POSTGRES))) {
            Clients.sql(gate, "SELECT pg_advisory_lock(1)");
            String job;
            try (Rondo rondo = cluster.client()) {
                job = submit(rondo, "detached", "SELECT pg_advisory_xact_lock(1)", directory.resolve("out"))
                        .id();
            }
            awaitNo("query LIKE '%pg_export_snapshot%'");
            Clients.sql(gate, "SELECT pg_advisory_unlock(1)");
            JobStatus status = cluster.protocols().jobs().watch(job, -1, 0);
            while (!status.state().isFinal()) {
                status = cluster.protocols().jobs().watch(job, status.version(), 1000);
            }
        }
        assertEquals(upTo(ROWS), written(directory.resolve("out")));
    }
}
