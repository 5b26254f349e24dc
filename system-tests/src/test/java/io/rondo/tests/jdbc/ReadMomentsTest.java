package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.io.RecordReader;
import io.rondo.client.Rondo;
import io.rondo.engine.planned.io.HeldResources;
import io.rondo.jdbc.Jdbc;
import io.rondo.testing.database.Clients;
import io.rondo.tests.jdbc.Databases.Kind;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** All tasks of a job see MariaDB and SQLite at one moment, although their sessions share no snapshot. */
@Tag("full")
@Isolated("watches all sockets")
class ReadMomentsTest extends ReadDatabases {
    private static void fillLive(Kind kind, String table) throws Exception {
        fill(kind, table, ROWS);
        if (kind == Kind.SQLITE) {
            sql(kind, "PRAGMA journal_mode = WAL");
        }
    }

    @OnDatabases({"MARIADB", "SQLITE"})
    void eachJobReadsAllItsTablesAtItsOwnMoment(Kind kind) throws Exception {
        fillLive(kind, "early");
        fillLive(kind, "late");
        try (HeldResources held = new HeldResources();
                HeldResources ofOther = new HeldResources()) {
            Planned<?> early = Planned.of(jdbc(kind).rows("early", Row.class), held);
            sql(kind, "UPDATE early SET n = -n WHERE n > 50; DELETE FROM late WHERE n > 10");
            Planned<?> late = Planned.of(jdbc(kind).rows("late", Row.class), held);
            Planned<?> other = Planned.of(jdbc(kind).rows("late", Row.class), ofOther);
            sql(kind, "DELETE FROM late");
            assertEquals(upTo(ROWS), early.rows());
            assertEquals(upTo(ROWS), late.rows());
            assertEquals(upTo(10), other.rows());
        }
    }

    @OnDatabases({"MARIADB", "SQLITE"})
    void withoutAMomentOneStatementReadsATableUnlessTheProgramNamesAKey(Kind kind) throws Exception {
        fillLive(kind, "moving");
        try (HeldResources ofCluster = new HeldResources(false)) {
            Planned<?> planned = Planned.of(jdbc(kind).rows("moving", Row.class), ofCluster);
            assertEquals(1, planned.splits().size());
            assertEquals(
                    3,
                    Planned.of(jdbc(kind).rows("moving", "n", Row.class), ofCluster)
                            .splits()
                            .size());
            sql(kind, "UPDATE moving SET n = 1000 WHERE n = 1");
            assertEquals(ROWS, planned.rows().size());
        }
    }

    @OnDatabases({"MARIADB", "SQLITE"})
    void tasksReadAQuietDatabaseSideBySide(Kind kind) throws Exception {
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1);
        fillLive(kind, "quiet");
        try (HeldResources held = new HeldResources()) {
            Planned<?> planned = Planned.of(jdbc(kind).rows("quiet", Row.class), held);
            try (RecordReader<Long, Row> first = planned.open(0)) {
                assertTrue(first.next());
                FutureTask<List<Integer>> beside = new FutureTask<>(planned::rows);
                new Thread(beside).start();
                assertEquals(upTo(ROWS), beside.get());
            }
            assertEquals(upTo(ROWS), planned.rows(), "a reader that stops early leaves its transaction to others");
        }
    }

    @Test
    void tasksTakeTurnsIfRowsAreCommittedWhileTheTransactionsBegin() throws Exception {
        Kind kind = Kind.MARIADB;
        fill(kind, "busy", ROWS);
        Jdbc watched = Jdbc.database(databases.url(kind) + "&socketFactory=" + WatchedSockets.class.getName());
        AtomicInteger rows = new AtomicInteger(ROWS);
        WatchedSockets.beforeRequest = (request, socket) -> {
            if (request.contains("CONSISTENT SNAPSHOT")) {
                assertDoesNotThrow(() -> sql(kind, "INSERT INTO busy VALUES (" + rows.incrementAndGet() + ")"));
            }
        };
        try (HeldResources held = new HeldResources()) {
            Planned<?> planned = Planned.of(watched.rows("busy", List.of(), Row.class), held);
            sql(kind, "DELETE FROM busy");
            try (RecordReader<Long, Row> first = planned.open(0)) {
                assertTrue(first.next());
                assertEquals(upTo(rows.get()), planned.rows());
                assertTrue(first.next());
            }
            assertEquals(upTo(rows.get()), planned.rows());
        } finally {
            WatchedSockets.beforeRequest = (request, socket) -> {};
        }
    }

    public static final class Copy implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Jdbc.database(args.get(0)).rows("original", Row.class))
                    .write(Jdbc.database(args.get(1)).table("duplicate", Row.class));
        }
    }

    @Test
    void aJobDoesNotLockItselfOutOfAFileWithoutAWriteAheadLog(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("own.db");
        Clients.sqlite(file, "CREATE TABLE original AS SELECT 1 AS n; CREATE TABLE duplicate (n int);");
        try (Rondo rondo = Rondo.embedded()) {
            rondo.run(Copy.class, "jdbc:sqlite:" + file, "jdbc:sqlite:" + directory + "/./own.db");
        }
        assertEquals(List.of("1"), Clients.sqlite(file, "SELECT n FROM duplicate;"));
    }

    /** Empties the second table when it gets the first one's first row, and the other way round. */
    public static final class Disturbed implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String url = args.get(0);
            Jdbc database = Jdbc.database(url).maxConnections(1);
            for (String table : List.of("one", "two")) {
                String other = table.equals("one") ? "two" : "one";
                plan.read(database.rows(table, Row.class))
                        .map(row -> row.n() == 1
                                ? Clients.sql(url, "DELETE FROM " + other).size()
                                : 0)
                        .write(Text.values(args.get(1) + "/" + table));
            }
        }
    }

    @OnDatabases({"MARIADB", "SQLITE"})
    void oneConnectionIsEnoughForAMoment(Kind kind, @TempDir Path out) throws Exception {
        fillLive(kind, "one");
        fillLive(kind, "two");
        try (Rondo rondo = Rondo.embedded()) {
            rondo.run(Disturbed.class, databases.url(kind), out.toString());
        }
        for (String table : List.of("one", "two")) {
            try (DirectoryStream<Path> parts = Files.newDirectoryStream(out.resolve(table), "part-*")) {
                assertEquals(ROWS, Files.readAllLines(parts.iterator().next()).size());
            }
        }
    }

    @Test
    void aLimitOnTheRowsOfAllQueriesIsLifted() throws Exception {
        fill(Kind.MARIADB, "guarded", ROWS);
        sql(Kind.MARIADB, "SET GLOBAL sql_select_limit = 10");
        try {
            assertEquals(upTo(ROWS), sorted(Databases.bySplit(jdbc(Kind.MARIADB).rows("guarded", Row.class), ROWS)));
        } finally {
            sql(Kind.MARIADB, "SET GLOBAL sql_select_limit = DEFAULT");
        }
    }
}
