package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import io.rondo.client.Rondo;
import io.rondo.engine.planned.io.HeldResources;
import io.rondo.jdbc.Jdbc;
import io.rondo.testing.database.Clients;
import io.rondo.testing.postgres.Postgres;
import io.rondo.tests.jdbc.Databases.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Connections that are scarce, break or are refused. */
@Tag("full")
class ReadConnectionsTest extends ReadDatabases {
    @ParameterizedTest
    @EnumSource(names = {"POSTGRES", "MARIADB"})
    void tasksWaitForAServerThatAllowsOneConnection(Kind kind) throws Exception {
        fill(kind, "scarce", ROWS);
        String url = databases.url(kind).replace("user=etl", "user=single");
        if (kind == Kind.POSTGRES) {
            Postgres.sql(
                    databases.postgres().adminUrl(),
                    "CREATE USER single IN ROLE etl CONNECTION LIMIT 1 PASSWORD '" + Postgres.PASSWORD
                            + "'; ALTER USER single SET search_path = etl");
        } else {
            sql(kind, "GRANT ALL ON etl.* TO single@'127.0.0.1' IDENTIFIED BY 'swordfish' WITH MAX_USER_CONNECTIONS 1");
        }
        AtomicInteger tries = new AtomicInteger();
        Jdbc database = Jdbc.database(url).password(() -> tries.incrementAndGet() > 0 ? Postgres.PASSWORD : null);
        try (HeldResources held = new HeldResources()) {
            Planned<?> planned = Planned.of(database.rows("scarce", Row.class), held);
            FutureTask<List<Integer>> waiting = new FutureTask<>(planned::rows);
            try (RecordReader<Long, Row> first = planned.open(0)) {
                int before = tries.get();
                new Thread(waiting).start();
                while (tries.get() < before + 2) {
                    assertFalse(waiting.isDone());
                }
                assertTrue(first.next());
                assertEquals(upTo(ROWS), planned.rows(), "a thread gives up its own connection for its next");
                assertTrue(first.next());
                assertEquals(new Row(2), first.value());
            }
            assertEquals(upTo(ROWS), waiting.get());
        }
    }

    /** Another name of the host makes the second task count as one of another process. */
    @ParameterizedTest
    @EnumSource(names = {"POSTGRES", "MARIADB"})
    void processesShareTheLimitOfConnections(Kind kind) throws Exception {
        fill(kind, "limited", ROWS);
        AtomicInteger tries = new AtomicInteger();
        try (HeldResources held = new HeldResources()) {
            Planned<?> here = Planned.of(jdbc(kind).maxConnections(1).rows("limited", Row.class), held);
            Planned<?> there = Planned.of(
                    Jdbc.database(databases.url(kind).replace("127.0.0.1", "localhost"))
                            .password(() -> tries.incrementAndGet() > 0 ? Postgres.PASSWORD : null)
                            .maxConnections(1)
                            .rows("limited", Row.class),
                    held);
            FutureTask<List<Integer>> waiting = new FutureTask<>(there::rows);
            try (RecordReader<Long, Row> first = here.open(0)) {
                int before = tries.get();
                new Thread(waiting).start();
                while (tries.get() < before + 3) {
                    assertFalse(waiting.isDone());
                }
                assertTrue(first.next());
            }
            assertEquals(upTo(ROWS), waiting.get());
        }
    }

    @Test
    @Timeout(20)
    void aSnapshotDoesNotTakeTheOnlyConnectionOfAnotherLimit() throws Exception {
        fill(Kind.POSTGRES, "mixed", ROWS);
        Jdbc database = jdbc(Kind.POSTGRES);
        try (HeldResources held = new HeldResources()) {
            Planned.of(database.rows("mixed", Row.class), held);
            assertEquals(
                    upTo(ROWS),
                    Planned.of(database.maxConnections(1).rows("mixed", Row.class), held)
                            .rows());
        }
    }

    record Wide(int n, String pad) {}

    /** The rows are more than sockets hold, so the break comes in their midst. */
    @ParameterizedTest
    @EnumSource(names = {"POSTGRES", "MARIADB"})
    void aReaderGoesOnAfterARestartUnlessItsRowsHaveChanged(Kind kind) throws Exception {
        fill(kind, "lasting", 300);
        var source = jdbc(kind).rows("(SELECT n, repeat('x', 100000) AS pad FROM lasting) q", List.of(), Wide.class);
        try (RecordReader<Long, Wide> reader = openFirst(source)) {
            assertTrue(reader.next());
            FutureTask<Integer> rest = new FutureTask<>(() -> {
                int n = 1;
                while (reader.next()) {
                    assertEquals(++n, reader.value().n());
                }
                return n;
            });
            if (kind == Kind.POSTGRES) {
                databases.postgres().stop();
                new Thread(rest).start();
                databases.postgres().start();
            } else {
                databases.mariaDb().kill();
                new Thread(rest).start();
                databases.mariaDb().start();
            }
            assertEquals(300, rest.get());
        }
        try (RecordReader<Long, Wide> reader = openFirst(source)) {
            assertTrue(reader.next());
            sql(kind, "DELETE FROM lasting WHERE n = 1");
            String url = databases.url(kind);
            if (kind == Kind.POSTGRES) {
                Clients.sql(
                        url,
                        "SELECT pg_terminate_backend(pid, 9999) FROM pg_stat_activity WHERE query ~ '^SELECT \"n'");
            } else {
                Clients.sql(url, "SELECT id FROM information_schema.processlist WHERE info LIKE 'SELECT `n%'")
                        .forEach(id -> Clients.sql(url, "KILL " + id));
            }
            assertSays("have changed", assertThrows(IOException.class, () -> {
                while (reader.next()) {}
            }));
        }
    }

    private static <R, S extends Split> RecordReader<Long, R> openFirst(Source<Long, R, S> source) throws Exception {
        return source.open(source.splits(1 << 20).get(0));
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRES", "MARIADB"})
    void aWrongLoginIsRefusedAtOnce(Kind kind) throws Exception {
        String url = databases.url(kind);
        for (String wrong : List.of(url + "2", url.replaceFirst("/\\w+\\?", "/nowhere?"))) {
            assertThrows(
                    IllegalPlan.class,
                    () -> Jdbc.database(wrong).rows("t", Row.class).splits(1));
        }
    }

    @Test
    void aServerThatIsDownIsRefusedAtTheSubmissionAndAwaitedByTasksForTheirTime() throws Exception {
        fill(Kind.POSTGRES, "awaited", ROWS);
        try (HeldResources held = new HeldResources()) {
            Planned<?> planned = Planned.of(
                    jdbc(Kind.POSTGRES).retryFor(Duration.ofMillis(50)).rows("awaited", Row.class), held);
            databases.postgres().stop();
            try {
                assertSays(
                        "refused",
                        assertThrows(
                                SQLException.class,
                                () -> jdbc(Kind.POSTGRES)
                                        .rows("awaited", Row.class)
                                        .splits(1)));
                assertSays("unavailable", assertThrows(SQLException.class, planned::rows));
            } finally {
                databases.postgres().start();
            }
            assertEquals(upTo(ROWS), planned.rows());
        }
    }

    @Test
    void aMissingFileOfSqliteIsNotCreated(@TempDir Path directory) {
        Path file = directory.resolve("typo.db");
        assertThrows(
                SQLException.class,
                () -> Jdbc.database("jdbc:sqlite:" + file).rows("t", Row.class).splits(1));
        assertFalse(Files.exists(file));
    }

    public static final class CopyWithinLimit implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Jdbc database = Jdbc.database(args.get(0)).maxConnections(1);
            plan.read(database.rows("original", Row.class)).write(database.table("duplicate", Row.class));
        }
    }

    @ParameterizedTest
    @EnumSource
    void oneConnectionIsEnoughToCopyATable(Kind kind) throws Exception {
        fill(kind, "original", 20_000);
        sql(kind, "CREATE TABLE duplicate (n int PRIMARY KEY)");
        try (Rondo rondo = Rondo.embedded()) {
            rondo.run(CopyWithinLimit.class, databases.url(kind));
        }
        assertEquals(List.of("20000"), databases.client(kind, "SELECT count(*) FROM duplicate;"));
    }
}
