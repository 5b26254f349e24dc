package io.rondo.tests.jdbc;

import static io.rondo.tests.jdbc.Databases.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Increment;
import io.rondo.api.io.IncrementalSource;
import io.rondo.api.io.Split;
import io.rondo.jdbc.Jdbc;
import io.rondo.testing.database.Clients;
import io.rondo.tests.jdbc.Databases.Kind;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each run reads the rows that are new. */
@Tag("process")
class ReadIncrementsTest extends ReadDatabases {
    /** Runs that each commit their position. */
    private static final class Runs {
        private final IncrementalSource<Long, Row, Split> source;
        private Optional<String> position = Optional.empty();

        @SuppressWarnings("unchecked")
        Runs(Jdbc database, String table) {
            source = (IncrementalSource<Long, Row, Split>) database.incrementalRows(table, "k", Row.class, "position");
        }

        List<Integer> next() throws Exception {
            return next(() -> null);
        }

        List<Integer> next(Callable<?> beforeTasks) throws Exception {
            Increment<Split> increment = source.splitsAfter(position, 200_000);
            beforeTasks.call();
            List<List<Row>> all = new ArrayList<>();
            for (Split split : increment.splits()) {
                all.add(read(source, split));
            }
            assertEquals(increment.splits().isEmpty(), sorted(all).isEmpty());
            position = increment.splits().isEmpty() ? position : Optional.of(increment.position());
            return sorted(all);
        }
    }

    @ParameterizedTest
    @EnumSource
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
        assertEquals(List.of(4, 5), runs.next(), "too many equal values are held back");
        assertEquals(List.of(), runs.next());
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

    @ParameterizedTest
    @EnumSource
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
    void thePositionDoesNotPassAnOpenTransaction() throws Exception {
        String insert = "INSERT INTO events (n) VALUES (1)";
        assertOpenTransactionIsAwaited(Kind.MARIADB, "serial", insert, "SELECT 1");
        assertOpenTransactionIsAwaited(Kind.POSTGRES, "serial", insert, "SELECT 1");
        assertOpenTransactionIsAwaited(
                Kind.POSTGRES, "serial", "SELECT nextval('events_k_seq')", "INSERT INTO events VALUES (1, lastval())");
        assertOpenTransactionIsAwaited(Kind.POSTGRES, "timestamptz DEFAULT now()", "SELECT 1", insert);
    }
}
