package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.engine.planned.position.SourceTexts;
import io.rondo.jdbc.Jdbc;
import io.rondo.testing.database.Clients;
import io.rondo.tests.jdbc.Databases.Kind;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Each run reads the rows that are new. */
@Isolated("diverts the log")
@Tag("slow")
class ReadIncrementsTest extends ReadDatabases {
    /** Runs that each commit their position. Those that warn must be asked for as such. */
    private static final class Runs {
        private final IncrementalRuns<Row> runs;

        Runs(Jdbc database, String table) {
            runs = new IncrementalRuns<>(database, table, "k", Row.class);
        }

        Runs(Jdbc database, String table, ZoneId zone) {
            runs = new IncrementalRuns<>(database.incrementalRows(table, "k", Row.class, "position", zone));
        }

        Runs from(String position) {
            runs.position = Optional.of(position);
            return this;
        }

        List<Integer> next() throws Exception {
            return next(() -> null);
        }

        List<Integer> next(Callable<?> beforeTasks) throws Exception {
            List<Row> rows = runs.next(beforeTasks);
            assertEquals(List.of(), runs.warnings);
            return sorted(List.of(rows));
        }

        /** A run that is refused, and then the same with the finding accepted. */
        List<Integer> nextAccepting(Finding finding, String part) throws Exception {
            return refusedAndAccepted(finding, part, () -> nextWarning(part));
        }

        List<Integer> nextNotice(String part) throws Exception {
            try (Warnings.Watch watch = Warnings.watch()) {
                List<Integer> rows = nextWarning(part);
                assertEquals(List.of(), watch.given());
                return rows;
            }
        }

        List<Integer> nextWarning(String part) throws Exception {
            List<Row> rows = runs.next(() -> null);
            assertEquals(
                    List.of(true),
                    runs.warnings.stream()
                            .map(text -> text.contains(part))
                            .distinct()
                            .toList(),
                    runs.warnings::toString);
            return sorted(List.of(rows));
        }
    }

    @OnDatabases
    void eachNewRowIsReadOnceThoughEqualValuesComeLater(Kind kind) throws Exception {
        sql(kind, "CREATE TABLE days (n int, k date)");
        Runs runs = new Runs(jdbc(kind), "days");
        assertEquals(List.of(), runs.next());
        sql(kind, "INSERT INTO days VALUES (1, '2024-01-01'), (2, '2024-01-02')");
        assertEquals(
                List.of(1, 2), runs.next(() -> databases.client(kind, "INSERT INTO days VALUES (3, '2024-01-02');")));
        sql(kind, "INSERT INTO days VALUES (2, '2024-01-02')");
        assertEquals(List.of(2, 3), runs.next());
        assertEquals(List.of(), runs.next());
        sql(
                kind,
                "INSERT INTO days VALUES (4, '2024-01-02'), (5, '2024-01-03');"
                        + " INSERT INTO days SELECT n, '2024-01-04' FROM " + numbers(kind, 1500));
        assertEquals(List.of(4, 5), runs.nextWarning("more than 1000"), "too many equal values are held back");
        assertEquals(List.of(), runs.nextWarning("more than 1000"));
        sql(kind, "INSERT INTO days VALUES (1501, '2024-01-04'), (1502, '2024-01-05')");
        assertEquals(upTo(1502), runs.next());
        assertEquals(List.of(), runs.next());
        sql(kind, "INSERT INTO days VALUES (0, NULL)");
        assertSays("no value", assertThrows(IllegalPlan.class, runs::next));

        String type = kind == Kind.POSTGRES ? "timestamptz" : "datetime(6)";
        sql(
                kind,
                "CREATE TABLE loads (n int PRIMARY KEY, k " + type + "); INSERT INTO loads SELECT n,"
                        + " '2024-01-01 10:00:00.123456' FROM " + numbers(kind, 1500));
        runs = new Runs(jdbc(kind), "loads");
        assertEquals(upTo(1500), runs.next());
        assertEquals(List.of(), runs.next());

        sql(kind, "CREATE TABLE ids (n int, k bigint PRIMARY KEY); INSERT INTO ids VALUES (0, 0)");
        runs = new Runs(jdbc(kind), "ids");
        assertEquals(List.of(0), runs.next());
        sql(kind, "INSERT INTO ids SELECT n, n FROM " + numbers(kind, 5000));
        assertEquals(upTo(5000), runs.next(() -> databases.client(kind, "INSERT INTO ids VALUES (9, 9999);")));
        assertEquals(List.of(9), runs.next());
    }

    @OnDatabases
    void theRowWithTheGreatestIdOfAQueryIsReadOnceThoughItChanges(Kind kind) throws Exception {
        sql(kind, "CREATE TABLE tickets (n int, k int, step int); INSERT INTO tickets VALUES (1, 1, 0), (2, 2, 0)");
        Callable<?> change = () -> databases.client(kind, "UPDATE tickets SET step = step + 1;");
        Runs runs = new Runs(jdbc(kind), "(SELECT * FROM tickets) q");
        assertEquals(List.of(1, 2), runs.next());
        change.call();
        assertEquals(List.of(), runs.next());
        sql(kind, "INSERT INTO tickets VALUES (3, 3, 0)");
        assertEquals(List.of(3), runs.next(change));
        assertEquals(List.of(), runs.next());
        sql(kind, "INSERT INTO tickets VALUES (4, 4, 0)");
        assertEquals(List.of(4), runs.next(() -> databases.client(kind, "INSERT INTO tickets VALUES (5, 4, 0);")));
        assertEquals(List.of(5), runs.next());
        sql(kind, "INSERT INTO tickets VALUES (6, 6, 0)");
        assertEquals(List.of(6), runs.next());
        sql(kind, "UPDATE tickets SET n = 7 WHERE k = 6");
        assertEquals(List.of(), runs.nextNotice("have changed"));
    }

    @OnDatabases
    void aColumnThatTheQueryComputesAnewIsNoChange(Kind kind) throws Exception {
        record Loaded(int n, String loaded) {}
        String now = kind == Kind.SQLITE ? "strftime('%f', 'now')" : "CURRENT_TIMESTAMP(6)";
        orders(kind, "int", "VALUES (1, 1, 1), (2, 2, 2)");
        IncrementalRuns<Loaded> runs = new IncrementalRuns<>(
                jdbc(kind).retryFor(Duration.ZERO),
                "(SELECT n, k, " + now + " AS loaded FROM orders) q",
                "k",
                Loaded.class);
        assertEquals(2, runs.next(() -> null).size());
        sql(kind, "INSERT INTO orders (id, n, k) VALUES (3, 3, 3)");
        assertEquals(1, runs.next(() -> null).size());
        assertEquals(List.of(), runs.warnings);
    }

    private static String timeType(Kind kind) {
        return kind == Kind.POSTGRES ? "timestamp(6)" : "datetime(6)";
    }

    /** Makes a table whose rows have the number of their id. */
    private static Runs orders(Kind kind, String type, String values) throws Exception {
        sql(
                kind,
                "DROP TABLE IF EXISTS orders; CREATE TABLE orders (id int PRIMARY KEY, n int, k " + type
                        + ", note text); INSERT INTO orders (id, n, k) " + values);
        return new Runs(jdbc(kind), "orders");
    }

    @OnDatabases
    void aRowThatChangesWithThePositionsTimeIsReadAgainOnlyIfThatIsAccepted(Kind kind) throws Exception {
        Runs runs = orders(kind, "date", "VALUES (1, 1, '2024-01-01'), (2, 2, '2024-01-01')");
        assertEquals(List.of(1, 2), runs.next());
        for (int n : List.of(3, 1, 3)) {
            sql(kind, "UPDATE orders SET n = " + n + " WHERE id = 1");
            assertEquals(List.of(n), runs.nextAccepting(Finding.ROWS_READ_TWICE, "twice"));
        }
        sql(kind, "UPDATE orders SET note = 'not read'; ALTER TABLE orders ADD COLUMN more int");
        assertEquals(List.of(), runs.next());
        sql(kind, "UPDATE orders SET n = 4 WHERE id = 2; INSERT INTO orders (id, n, k) VALUES (5, 5, '2024-01-02')");
        assertEquals(List.of(4, 5), runs.nextAccepting(Finding.ROWS_READ_TWICE, "twice"));
        sql(kind, "DELETE FROM orders WHERE id = 5; INSERT INTO orders (id, n, k) VALUES (6, 6, '2024-01-02')");
        assertEquals(List.of(6), runs.next());
    }

    @OnDatabases
    void aRowWithAFineTimeIsReadOnceAndItsChangeIsReported(Kind kind) throws Exception {
        String insert = "INSERT INTO orders (id, n, k) VALUES ";
        Runs runs = orders(kind, timeType(kind), "VALUES (1, 1, '2024-01-01 10:00:00.25')");
        assertEquals(List.of(1), runs.next());
        sql(kind, "UPDATE orders SET n = -1");
        assertEquals(List.of(), runs.nextWarning("No run reads them again"));
        sql(kind, insert + "(2, 2, '2024-01-01 10:00:00.25')");
        assertEquals(List.of(2), runs.nextWarning("No run reads them again"));
        assertEquals(List.of(), runs.next());
        // The position's own time decides, whatever the next one is like.
        sql(kind, "UPDATE orders SET n = -2 WHERE id = 2; " + insert + "(3, 3, '2024-01-01 10:00:01')");
        assertEquals(List.of(3), runs.nextWarning("No run reads them again"));
        sql(kind, "UPDATE orders SET n = -3 WHERE id = 3; " + insert + "(4, 4, '2024-01-01 10:00:01.5')");
        assertEquals(List.of(-3, 4), runs.nextAccepting(Finding.ROWS_READ_TWICE, "twice"));
        sql(kind, insert + "(5, 5, '2024-01-01 10:00:02.5')");
        assertEquals(List.of(-5), runs.next(() -> databases.client(kind, "UPDATE orders SET n = -5 WHERE id = 5;")));
    }

    @Test
    @Tag("full")
    void anInvisiblePrimaryKeyTellsRowsApart() throws Exception {
        Kind kind = Kind.MARIADB;
        sql(
                kind,
                "CREATE TABLE visits (id int INVISIBLE AUTO_INCREMENT PRIMARY KEY, n int, k date);"
                        + " INSERT INTO visits VALUES (1, '2024-01-01'), (2, '2024-01-02')");
        Runs runs = new Runs(jdbc(kind), "visits");
        assertEquals(List.of(1, 2), runs.next());
        assertEquals(List.of(), runs.next());
        sql(kind, "INSERT INTO visits VALUES (2, '2024-01-02')");
        assertEquals(List.of(2), runs.next());
    }

    @OnDatabases
    void aLateRowIsReportedThoughAColumnHasBeenRenamed(Kind kind) throws Exception {
        record Noted(int n, Optional<String> note) {}
        Runs runs = orders(kind, "int UNIQUE", "VALUES (1, 1, 1), (3, 3, 3)");
        IncrementalRuns<Noted> before = new IncrementalRuns<>(jdbc(kind), "orders", "k", Noted.class);
        assertEquals(2, before.next(() -> null).size());
        sql(kind, "ALTER TABLE orders RENAME COLUMN note TO remark");
        assertEquals(List.of(), runs.from(before.position.orElseThrow()).next());
        sql(kind, "INSERT INTO orders (id, n, k) VALUES (2, 2, 2), (4, 4, 4)");
        assertEquals(
                List.of(4),
                runs.nextAccepting(Finding.ROWS_BELOW_POSITION, "below the position 3 have appeared (at least 1)"));
        assertEquals(List.of(), runs.next());
    }

    @OnDatabases
    void aRowWithAnIdIsReadOnceAndItsChangeIsReported(Kind kind) throws Exception {
        Runs runs = orders(kind, "int UNIQUE", "VALUES (1, 1, 1)");
        assertEquals(List.of(1), runs.next());
        sql(kind, "UPDATE orders SET note = 'not read'");
        assertEquals(List.of(), runs.next());
        sql(kind, "UPDATE orders SET n = 2");
        assertEquals(List.of(), runs.nextWarning("have all changed"));

        runs = orders(kind, "bigint", "VALUES (1, 1, 1700000000)");
        assertEquals(List.of(1), runs.next());
        sql(kind, "UPDATE orders SET n = 2");
        assertEquals(
                List.of(2),
                runs.nextAccepting(Finding.ROWS_READ_TWICE, "twice"),
                "a number that is no id may count seconds");
    }

    @OnDatabases
    void thePositionStaysBehindTheClock(Kind kind) throws Exception {
        DateTimeFormatter form = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);
        LocalDateTime east = LocalDateTime.now(ZoneOffset.ofHours(14));
        for (String type : List.of(timeType(kind), "date")) {
            String now = type.equals("date") ? east.toLocalDate().toString() : form.format(east);
            orders(kind, type, "VALUES (1, 1, '2205-01-01')");
            Runs runs = new Runs(jdbc(kind), "orders", ZoneOffset.ofHours(14));
            assertEquals(List.of(), runs.nextWarning("beyond the database's clock"));
            sql(kind, "INSERT INTO orders (id, n, k) VALUES (2, 2, '2024-01-01')");
            assertEquals(List.of(2), runs.nextWarning("2205-01-01"));
            sql(kind, "UPDATE orders SET k = '" + now + "'");
            assertEquals(List.of(1, 2), runs.next());
        }
        if (kind != Kind.SQLITE) {
            String type = kind == Kind.POSTGRES ? "timestamptz(0)" : "timestamp";
            Runs runs = orders(kind, type, "VALUES (1, 1, now()), (2, 2, now() + INTERVAL '1' HOUR)");
            assertEquals(List.of(1), runs.nextWarning("beyond the database's clock"));
            runs = new Runs(jdbc(kind), "orders", ZoneOffset.ofHours(14));
            assertEquals(List.of(1), runs.nextWarning("beyond the database's clock"), "the column's own zone counts");
        } else {
            orders(kind, "text", "VALUES (1, 1, datetime() || 'Z'), (2, 2, datetime('now', '1 hour') || '+00:00')");
            Runs runs = new Runs(jdbc(kind), "orders", ZoneOffset.ofHours(14));
            assertEquals(List.of(1), runs.nextWarning("beyond the database's clock"), "the value's own zone counts");
        }
    }

    /** The time this many hours after that of UTC, as a literal. */
    private static String inHours(int hours) {
        return DateTimeFormatter.ofPattern("''uuuu-MM-dd HH:mm:ss''", Locale.ROOT)
                .format(LocalDateTime.now(ZoneOffset.UTC).plusHours(hours));
    }

    @OnDatabases
    void aRowThatIsHoursAheadHidesNoLaterOnes(Kind kind) throws Exception {
        for (int hours : kind == Kind.SQLITE ? List.of(0) : List.of(0, -8)) {
            inDatabaseZone(kind, hours, () -> {
                Runs runs = orders(
                        kind,
                        timeType(kind),
                        "VALUES (1, 1, " + inHours(hours - 1) + "), (2, 2, " + inHours(hours + 3) + ")");
                assertEquals(List.of(1), runs.nextWarning("are not read before that time"));
                sql(kind, "INSERT INTO orders (id, n, k) VALUES (3, 3, " + inHours(hours) + ")");
                assertEquals(List.of(3), runs.nextWarning("ZoneId"));
                return null;
            });
        }
    }

    @OnDatabases
    void localTimesOfANamedZoneGoOnFromAPositionThatIsAhead(Kind kind) throws Exception {
        ZoneId tokyo = ZoneId.of("Asia/Tokyo");
        inDatabaseZone(kind, 0, () -> {
            Runs unnamed = orders(kind, timeType(kind), "VALUES (1, 1, " + inHours(8) + ")");
            Runs named = new Runs(jdbc(kind), "orders", tokyo);
            assertEquals(List.of(1), named.next());
            sql(kind, "INSERT INTO orders (id, n, k) VALUES (0, 0, '2024-01-01'), (2, 2, " + inHours(9) + ")");
            String position = named.runs.position.orElseThrow();
            assertEquals(
                    List.of(),
                    refusedAndAccepted(
                            Finding.ROWS_BELOW_POSITION,
                            "have appeared",
                            () -> unnamed.from(position).runs.next(() -> null)));
            assertTrue(unnamed.runs.warnings.get(0).contains("ZoneId"), unnamed.runs.warnings::toString);
            sql(kind, "DELETE FROM orders WHERE id = 0");
            assertEquals(List.of(2), named.next());
            assertEquals(List.of(), named.next());
            sql(kind, "INSERT INTO orders (id, n, k) VALUES (3, 3, " + inHours(10) + ")");
            assertEquals(List.of(), named.nextWarning("are not read before that time"));
            return null;
        });
    }

    @OnDatabases({"POSTGRES", "MARIADB"})
    void aPositionThatOnlyTheDatabasesZoneHasReachedIsReported(Kind kind) throws Exception {
        inDatabaseZone(kind, 9, () -> {
            Runs runs = orders(kind, timeType(kind), "VALUES (1, 1, " + inHours(0) + "), (2, 2, " + inHours(9) + ")");
            assertEquals(List.of(1, 2), runs.nextWarning("but not in UTC"));
            assertEquals(List.of(), runs.next());
            assertEquals(List.of(1, 2), new Runs(jdbc(kind), "orders", ZoneOffset.ofHours(9)).next());
            assertEquals(List.of(1), new Runs(jdbc(kind), "orders", ZoneOffset.UTC).nextWarning("are not read before"));
            return null;
        });
    }

    /** Runs a test while the database is this many hours ahead of UTC. SQLite has no zone. */
    private static void inDatabaseZone(Kind kind, int hours, Callable<?> test) throws Exception {
        setZone(kind, kind == Kind.POSTGRES ? String.valueOf(hours) : String.format(Locale.ROOT, "'%+d:00'", hours));
        try {
            test.call();
        } finally {
            setZone(kind, "DEFAULT");
        }
    }

    private static void setZone(Kind kind, String zone) throws Exception {
        if (kind == Kind.POSTGRES) {
            Clients.sql(databases.postgres().adminUrl(), "ALTER DATABASE postgres SET TimeZone = " + zone);
        } else if (kind == Kind.MARIADB) {
            sql(kind, "SET GLOBAL time_zone = " + zone);
        }
    }

    @OnDatabases
    void rowsMayLeaveFromBehindThePositionAndHideNoneThatComeThere(Kind kind) throws Exception {
        Runs runs = orders(kind, "int", "SELECT n, n, 2 * n FROM " + numbers(kind, 5000));
        assertEquals(upTo(5000), runs.next());
        sql(kind, "DELETE FROM orders WHERE id <= 100; UPDATE orders SET k = k + 20000 WHERE id IN (2000, 4999, 5000)");
        assertEquals(List.of(2000, 4999, 5000), runs.next());
        int next = 30_000;
        for (int late : List.of(9001, 3001)) { // among the newest rows, and among those that are counted
            sql(
                    kind,
                    "DELETE FROM orders WHERE id IN (" + late / 30 + ", " + (4000 + late / 10) + "); INSERT INTO orders"
                            + " (id, n, k) VALUES (-" + late + ", 0, " + late + "), (" + ++next + ", 1, " + next + ")");
            assertEquals(List.of(1), runs.nextAccepting(Finding.ROWS_BELOW_POSITION, "below the position"));
            assertEquals(List.of(), runs.next());
        }
        sql(kind, "DELETE FROM orders WHERE k > 9500");
        assertEquals(List.of(), runs.next());
    }

    @OnDatabases
    void aRunGoesOnAboveAValueThatWasSet(Kind kind) throws Exception {
        Runs runs = orders(kind, "int UNIQUE", "SELECT n, n, n FROM " + numbers(kind, 12));
        assertEquals(List.of(10, 11, 12), runs.from("9").next());
        assertEquals(List.of(), runs.next());
        assertSays("position set", assertThrows(IllegalPlan.class, runs.from("nine")::next));

        sql(kind, "CREATE TABLE dates (n int, k date); INSERT INTO dates VALUES (1, '2024-01-01'), (2, '2024-01-02')");
        runs = new Runs(jdbc(kind), "dates");
        assertEquals(List.of(2), runs.from("2024-01-01").next());
        assertSays("such as '2024-01-02'", assertThrows(IllegalPlan.class, runs.from("1.1.2024")::next));
        if (kind == Kind.SQLITE) { // which compares them as texts
            sql(kind, "CREATE TABLE hours (n int, k timestamp); INSERT INTO hours VALUES (1, '2024-01-05 11:00:00')");
            runs = new Runs(jdbc(kind), "hours");
            assertSays("is no value", assertThrows(IllegalPlan.class, runs.from("2024-01-05T10:00:00")::next));
            assertEquals(List.of(1), runs.from("2024-01-05 10:00:00").next());
        }
    }

    @OnDatabases
    void idsThatBeginAgainAreReportedThoughTheyHavePassedThePosition(Kind kind) throws Exception {
        for (int rows : List.of(3, 1500)) {
            Runs runs = orders(kind, "int UNIQUE", "SELECT n, n, n FROM " + numbers(kind, rows));
            assertEquals(upTo(rows), runs.next());
            orders(kind, "int UNIQUE", "VALUES (1, -1, 1)");
            assertEquals(
                    List.of(),
                    rows > 1000 // only counted there, and so like a delete
                            ? runs.nextWarning("reset the position")
                            : runs.nextAccepting(Finding.ROWS_BELOW_POSITION, "reset the position"));
            sql(kind, "DELETE FROM orders");
            assertEquals(List.of(), runs.next());
            orders(kind, "int UNIQUE", "SELECT n, -n, n FROM " + numbers(kind, rows + 1));
            assertEquals(List.of(-rows - 1), runs.nextAccepting(Finding.ROWS_BELOW_POSITION, "below the position"));
            assertEquals(List.of(), runs.next());
        }
    }

    @OnDatabases
    void aChangeAmongTooManyRowsWithAFineTimeIsReported(Kind kind) throws Exception {
        String time = "'2024-01-01 10:00:00.123456'";
        Runs runs = orders(kind, timeType(kind), "SELECT n, n, " + time + " FROM " + numbers(kind, 1500));
        assertEquals(upTo(1500), runs.next());
        sql(kind, "DELETE FROM orders WHERE id <= 3");
        assertEquals(List.of(), runs.next());
        sql(kind, "UPDATE orders SET n = 0 WHERE id = 9");
        assertEquals(List.of(), runs.nextWarning("at or below the position"));
        sql(kind, "UPDATE orders SET n = id; INSERT INTO orders (id, n, k) VALUES (0, 0, " + time + ")");
        assertEquals(List.of(), runs.nextWarning("at or below the position"));
    }

    @OnDatabases
    void aJobThatReadsByIdIsStoppedByANewRowBelowItsPositionAndNotByAChangedOne(Kind kind) throws Exception {
        Runs runs = orders(kind, "int UNIQUE", "VALUES (1, 1, 1), (2, 2, 2), (4, 4, 4)");
        assertEquals(List.of(1, 2, 4), runs.next());
        sql(kind, "UPDATE orders SET n = -1 WHERE id = 1; INSERT INTO orders (id, n, k) VALUES (5, 5, 5)");
        assertEquals(List.of(5), runs.nextNotice("have changed (at least 1)"));
        sql(kind, "DELETE FROM orders WHERE id = 2; INSERT INTO orders (id, n, k) VALUES (3, 3, 3)");
        assertRefused(Finding.ROWS_BELOW_POSITION, "Raise their k", runs::next);
        sql(kind, "UPDATE orders SET k = 6 WHERE id = 3");
        assertEquals(List.of(3), runs.next());
        sql(kind, "INSERT INTO orders (id, n, k) VALUES (0, 0, 0)");
        assertEquals(List.of(), runs.nextAccepting(Finding.ROWS_BELOW_POSITION, "have appeared"));
        assertEquals(List.of(), runs.next(), "the position has noted the row, though nothing was new");
    }

    @OnDatabases
    void aChangedRowAtThePositionCanBeSkipped(Kind kind) throws Exception {
        Runs runs = orders(kind, "date", "VALUES (1, 1, '2024-01-01')");
        assertEquals(List.of(1), runs.next());
        sql(kind, "UPDATE orders SET n = -1; INSERT INTO orders (id, n, k) VALUES (2, 2, '2024-01-02')");
        assertRefused(Finding.ROWS_READ_TWICE, " 2024-01-01. A job that upserts", runs::next);
        assertEquals(List.of(2), runs.from("2024-01-01").next());
    }

    @Test
    @Tag("full")
    void aPositionKnowsTheSchemaOfItsTable() throws Exception {
        String first = databases.postgres().newSchema("first");
        String second = databases.postgres().newSchema("second");
        Clients.sql(first, "CREATE TABLE twins AS SELECT n, n AS k FROM generate_series(1, 2) n");
        Clients.sql(second, "CREATE TABLE twins AS SELECT n, n AS k FROM generate_series(1, 3) n");
        String third = databases.postgres().newSchema("third");
        for (String relation : List.of("twins", "(SELECT * FROM twins) q")) {
            Runs runs = new Runs(Jdbc.database(first), relation);
            assertEquals(List.of(1, 2), runs.next());
            String position = runs.runs.position.orElseThrow();
            assertEquals(
                    List.of(),
                    new Runs(Jdbc.database(third + ",first"), relation)
                            .from(position)
                            .next());
            Runs other = new Runs(Jdbc.database(second), relation).from(position);
            assertEquals(List.of(3), other.nextAccepting(Finding.POSITION_OF_OTHER_SCHEMA, ".first, and"));
            assertEquals(List.of(), other.next());
            Runs upgraded = new Runs(Jdbc.database(second), relation).from(position.replaceFirst("; values=.*", ""));
            assertEquals(List.of(3), upgraded.next(), "release 0.7.0 has stored neither values nor a place");
            assertEquals(
                    List.of(3),
                    new Runs(Jdbc.database(first), "second.twins")
                            .from(position)
                            .next(),
                    "as after position move");
        }
    }

    @Test
    @Tag("full")
    void aReplicaOfMariaDbIsRefusedAndAServerThatIsOnlyReadOnlyIsNot() throws Exception {
        Runs runs = orders(Kind.MARIADB, "int", "VALUES (1, 1, 1)");
        sql(Kind.MARIADB, "SET GLOBAL read_only = ON");
        try {
            assertEquals(List.of(1), runs.next());
            sql(Kind.MARIADB, "SET GLOBAL gtid_slave_pos = '0-7-1'");
            assertEquals(List.of(), runs.nextAccepting(Finding.READS_STANDBY, "standby or replica"));
        } finally {
            sql(Kind.MARIADB, "SET GLOBAL read_only = OFF; SET GLOBAL gtid_slave_pos = ''");
        }
    }

    @Test
    void peopleAreShownOnlyThePositionsValue() throws Exception {
        Runs runs = orders(Kind.SQLITE, "text", "VALUES (1, 1, 'a'), (2, 2, 'b; passed=1; seen=')");
        assertEquals(List.of(1, 2), runs.next());
        assertEquals("b; passed=1; seen=", SourceTexts.brief(runs.runs.position.orElseThrow()));
        assertEquals("2024-01-02", SourceTexts.brief("up to text:2024-01-02; passed=1; seen=1bb32095d76e7176"));
        assertEquals("offset:7; part=2", SourceTexts.brief("offset:7; part=2"));
        assertEquals(
                "sales stays at b, and the rows that now have this value count as read.",
                SourceTexts.change(
                        "sales", Optional.of("up to text:b; passed=1; seen=1b"), "up to text:b; passed=1; seen=1b2c"));
    }

    /** The texts are those that release 0.3.0 has stored for these rows. */
    @OnDatabases
    void aPositionThatHasHashedOnlyPrimaryKeysGoesOn(Kind kind) throws Exception {
        String seen = kind == Kind.SQLITE ? "1bb32095d76e7176" : "2dba77735e75b7a2";
        Runs runs = orders(kind, "date", "VALUES (1, 1, '2024-01-01'), (2, 2, '2024-01-02')")
                .from("up to text:2024-01-02; passed=1; seen=" + seen);
        assertEquals(List.of(), runs.next());
        sql(kind, "INSERT INTO orders (id, n, k) VALUES (3, 3, '2024-01-02')");
        assertEquals(List.of(3), runs.next());
        sql(kind, "UPDATE orders SET n = 4 WHERE id = 2");
        assertEquals(List.of(4), runs.nextAccepting(Finding.ROWS_READ_TWICE, "twice"));

        runs = orders(kind, "date", "VALUES (1, 1, '2024-01-01'), (2, 2, '2205-01-01')")
                .from("up to text:2205-01-01; passed=1; seen=" + seen);
        assertEquals(List.of(), runs.nextWarning("the position 2205-01-01 lies beyond"));
    }

    @Test
    @Tag("full")
    void inMariaDbThePositionDoesNotPassAnOpenUpdate() throws Exception {
        Kind kind = Kind.MARIADB;
        orders(kind, "datetime", "VALUES (1, 1, '2024-01-01'), (2, 2, '2024-01-03')");
        sql(kind, "DROP TABLE IF EXISTS places; CREATE TABLE places AS SELECT n, k, POINT(1, 2) AS p FROM orders");
        assertEquals(List.of(1, 2), new Runs(jdbc(kind), "places").next());
        for (String change : List.of("n = 3", "n = 4, k = '2024-01-02'")) {
            Runs runs = new Runs(jdbc(kind).retryFor(Duration.ZERO), "orders");
            try (Connection slow = DriverManager.getConnection(databases.url(kind))) {
                slow.setAutoCommit(false);
                Clients.sql(slow, "UPDATE orders SET " + change + " WHERE id = 1");
                assertSays("still open", assertThrows(IllegalPlan.class, runs::next));
                Clients.sql(slow, "UPDATE orders SET k = '2024-01-04' WHERE id = 1");
                assertEquals(2, runs.next().size(), "a row that moves ahead is not waited for");
                slow.rollback();
            }
        }
    }

    /** With no time for retries, every look at the table takes longer than the wait may last. */
    @Test
    @Tag("full")
    void inMariaDbTheWaitGoesOnWhileTransactionsEnd() throws Exception {
        Kind kind = Kind.MARIADB;
        orders(kind, "int", "VALUES (3, 3, 3)");
        String url = databases.url(kind);
        Jdbc watched = Jdbc.database(url + "&socketFactory=" + WatchedSockets.class.getName());
        try (Connection first = DriverManager.getConnection(url);
                Connection second = DriverManager.getConnection(url)) {
            List<Connection> open = List.of(first, second);
            for (int n = 1; n <= open.size(); n++) {
                open.get(n - 1).setAutoCommit(false);
                Clients.sql(open.get(n - 1), "INSERT INTO orders (id, n, k) SELECT " + n + ", " + n + ", " + n);
            }
            AtomicInteger looks = new AtomicInteger();
            WatchedSockets.beforeRequest = (request, socket) -> {
                if (request.contains("READ UNCOMMITTED") && looks.incrementAndGet() > 1) {
                    assertDoesNotThrow(open.get(looks.get() - 2)::commit);
                }
            };
            assertEquals(upTo(3), new Runs(watched.retryFor(Duration.ZERO), "orders").next());
        } finally {
            WatchedSockets.beforeRequest = (request, socket) -> {};
        }
    }

    private static void assertOpenTransactionIsAwaited(Kind kind, String key, String first, String last)
            throws Exception {
        sql(kind, "DROP TABLE IF EXISTS events; CREATE TABLE events (n int, k " + key + ")");
        Runs runs = new Runs(jdbc(kind).retryFor(Duration.ZERO), "events");
        try (Connection slow = DriverManager.getConnection(databases.url(kind))) {
            slow.setAutoCommit(false);
            Clients.sql(slow, first);
            sql(kind, "INSERT INTO events (n) VALUES (2)");
            assertSays("still open", assertThrows(IllegalPlan.class, runs::next));
            Clients.sql(slow, last);
            slow.commit();
        }
        assertEquals(List.of(1, 2), runs.next());
    }

    @Test
    @Tag("full")
    void thePositionDoesNotPassAnOpenTransaction() throws Exception {
        String insert = "INSERT INTO events (n) VALUES (1)";
        assertOpenTransactionIsAwaited(Kind.MARIADB, "serial", insert, "SELECT 1");
        assertOpenTransactionIsAwaited(Kind.POSTGRES, "serial", insert, "SELECT 1");
        assertOpenTransactionIsAwaited(
                Kind.POSTGRES, "serial", "SELECT nextval('events_k_seq')", "INSERT INTO events VALUES (1, lastval())");
        assertOpenTransactionIsAwaited(Kind.POSTGRES, "timestamptz DEFAULT now()", insert, "SELECT 1");
    }

    @OnDatabases({"POSTGRES", "MARIADB"})
    void aCrowdedSecondIsNotOverBeforeItIsInUtc(Kind kind) throws Exception {
        inDatabaseZone(kind, 9, () -> {
            Runs runs = orders(kind, timeType(kind), "SELECT n, n, " + inHours(1) + " FROM " + numbers(kind, 1001));
            assertEquals(List.of(), runs.runs.next(() -> null));
            assertTrue(runs.runs.warnings.toString().contains("more than 1000"), runs.runs.warnings::toString);
            return null;
        });
    }

    @OnDatabases
    void aCrowdedYesterdayMayGetLateRows(Kind kind) throws Exception {
        LocalDate today = LocalDate.now(ZoneOffset.UTC);
        String yesterday = "'" + today.minusDays(1) + "'";
        Runs runs = orders(kind, "date", "SELECT n, n, " + yesterday + " FROM " + numbers(kind, 1001));
        inDatabaseZone(kind, 0, () -> {
            assertEquals(List.of(), runs.nextWarning("more than 1000"));
            sql(
                    kind,
                    "INSERT INTO orders (id, n, k) VALUES (1002, 1002, " + yesterday + "), (1003, 1003, '" + today
                            + "')");
            assertEquals(upTo(1003), runs.next());
            return null;
        });
    }

    @OnDatabases
    void aCrowdedSecondIsReadOnceItIsOver(Kind kind) throws Exception {
        String type = kind == Kind.POSTGRES ? "timestamptz" : "datetime";
        sql(
                kind,
                "CREATE TABLE stock (n int PRIMARY KEY, k " + type
                        + "); INSERT INTO stock SELECT n, '2022-02-15 10:09:17' FROM " + numbers(kind, 1001));
        Runs runs = new Runs(jdbc(kind), "stock");
        assertEquals(upTo(1001), runs.next());
        assertEquals(List.of(), runs.next());
    }

    @Test
    @Tag("full")
    void aTransactionThatHasNotWrittenHoldsUpOnlyTheRowsSinceItsStart() throws Exception {
        Kind kind = Kind.POSTGRES;
        sql(
                kind,
                "CREATE TABLE visits (n int, k timestamptz DEFAULT now()); INSERT INTO visits VALUES (1, '2024-01-01')");
        Runs runs = new Runs(jdbc(kind).retryFor(Duration.ZERO), "visits");
        try (Connection report = DriverManager.getConnection(databases.url(kind))) {
            report.setAutoCommit(false);
            Clients.sql(report, "SELECT 1");
            sql(kind, "INSERT INTO visits VALUES (3)");
            assertEquals(List.of(1), runs.nextWarning("still open"));
            Clients.sql(report, "INSERT INTO visits VALUES (2)");
            report.commit();
        }
        assertEquals(List.of(2, 3), runs.next());
    }

    @Test
    @Tag("full")
    void theSnapshotIsTakenAnewIfAnAwaitedWriterCommitsBelowTheEnd() throws Exception {
        Kind kind = Kind.POSTGRES;
        sql(kind, "CREATE TABLE seats (n int PRIMARY KEY); INSERT INTO seats VALUES (2)");
        Jdbc watched = Jdbc.database(databases.url(kind) + "&socketFactory=" + WatchedSockets.class.getName());
        try (Connection slow = DriverManager.getConnection(databases.url(kind))) {
            slow.setAutoCommit(false);
            Clients.sql(slow, "INSERT INTO seats VALUES (1)");
            WatchedSockets.beforeRequest = (request, socket) -> {
                if (request.contains("xact_start")) {
                    assertDoesNotThrow(slow::commit);
                }
            };
            assertEquals(
                    List.of(new Row(1), new Row(2)),
                    new IncrementalRuns<>(watched, "seats", "n", Row.class).nextInSnapshot());
        } finally {
            WatchedSockets.beforeRequest = (request, socket) -> {};
        }
    }
}
