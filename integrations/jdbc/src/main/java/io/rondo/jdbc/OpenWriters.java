package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Waits for the transactions that may still commit rows below the greatest value that is visible. Such rows would be
 * behind the position when they appear. SQLite has one writer at a time, and other databases do not tell.
 */
final class OpenWriters {
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);
    private static final int CELLS = 1 << 14;

    /**
     * Those that have changed one of the tables that this transaction has read, or drawn from one of their sequences.
     */
    private static final String WRITERS = """
            WITH tables AS (
              SELECT relation FROM pg_locks JOIN pg_class c ON c.oid = relation
              WHERE pid = pg_backend_pid() AND relkind IN ('r', 'p') AND relnamespace <> 'pg_catalog'::regnamespace),
            sequences AS (
              SELECT oid FROM pg_class WHERE relkind = 'S' AND oid IN (
                SELECT objid FROM pg_depend WHERE refobjid IN (TABLE tables)
                UNION SELECT refobjid FROM pg_depend JOIN pg_attrdef a ON a.oid = objid WHERE adrelid IN (TABLE tables)))
            SELECT virtualtransaction FROM pg_locks
            WHERE mode = 'RowExclusiveLock' AND relation IN (TABLE tables UNION TABLE sequences)
              AND database = (SELECT oid FROM pg_database WHERE datname = current_database())""";

    /** Since {@code now()} is when a transaction began, any of them may yet write an earlier time. */
    private static final String ALL_OTHERS = """
             UNION SELECT virtualtransaction FROM pg_locks JOIN pg_stat_activity USING (pid)
            WHERE locktype = 'virtualxid' AND datname = current_database() AND usesysid IS NOT NULL
              AND application_name <> 'pg_dump'
              AND pid NOT IN (SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND pid IS NOT NULL AND classid =\s""" + Snapshot.READING_LOCK + ")";

    private OpenWriters() {}

    /**
     * Throws an {@link IllegalPlan} if one stays open. Ends the session's transaction, in which the greatest value was
     * found.
     *
     * @param rows those that this run would read
     * @param changing the columns in which a change counts, beside the key
     */
    static void await(Database database, Key key, Clause rows, List<String> changing) throws Exception {
        Session session = key.relation().session();
        if (session.dialect() == Dialect.POSTGRES) {
            String[] open = session.texts(WRITERS + (key.columns().get(0).isTime() ? ALL_OTHERS : ""))
                    .toArray(String[]::new);
            session.rollBack();
            await(
                    database,
                    () -> session.texts(
                            "SELECT DISTINCT coalesce('that of process ' || pid, 'a prepared one') FROM pg_locks"
                                    + " WHERE virtualtransaction = ANY (?)",
                            (Object) open));
        } else if (session.dialect() == Dialect.MARIADB) {
            Clause digests = digests(key, rows, changing);
            session.rollBack();
            BitSet unsettled = new BitSet();
            unsettled.set(0, CELLS);
            await(database, () -> {
                unsettled.and(uncommitted(session, digests));
                return unsettled.isEmpty()
                        ? List.of()
                        : List.of("uncommitted rows: at least " + unsettled.cardinality());
            });
        }
    }

    /**
     * MariaDB commits a TRUNCATE at once, so a table looks empty until its reload commits. Fails so that a {@link Link}
     * tries again if an empty relation has uncommitted rows. Ends the session's transaction.
     */
    static void requireNoLoad(Relation empty) throws SQLException {
        Session session = empty.session();
        if (session.dialect() == Dialect.MARIADB) {
            session.rollBack();
            session.execute("SET TRANSACTION ISOLATION LEVEL READ UNCOMMITTED");
            if (empty.has(Clause.ALWAYS)) {
                throw new SQLRecoverableException(empty.sql() + " is being loaded, and has no committed rows yet.");
            }
        }
    }

    /**
     * The query for a digest of the rows in each cell. On a busy table some row is always uncommitted, but a cell that
     * has once been found settled has nothing left of the transactions that were open before.
     */
    private static Clause digests(Key key, Clause rows, List<String> changing) throws SQLException {
        Relation relation = key.relation();
        String cell = checksum(key, relation.primaryKey()) + " % " + CELLS;
        return relation.select(Clause.of(cell + ", CONCAT(COUNT(*), ' ', SUM(" + checksum(key, changing) + "))"), rows)
                .plus(" GROUP BY 1");
    }

    /** Each column has its own, since texts of different collations cannot be joined. */
    private static String checksum(Key key, List<String> others) throws SQLException {
        return Stream.concat(key.columns().stream(), key.relation().columns(others).stream())
                .map(column -> "COALESCE(CRC32(" + column.selected() + "), -1)")
                .collect(Collectors.joining(", ", "CRC32(CONCAT_WS(' ', ", "))"));
    }

    /** The cells that have rows which are not committed, or not as they are. */
    private static BitSet uncommitted(Session session, Clause digests) throws SQLException {
        Map<Integer, String> dirty = read(session, digests, "READ UNCOMMITTED");
        Map<Integer, String> committed = read(session, digests, "READ COMMITTED");
        BitSet cells = new BitSet();
        dirty.forEach((cell, digest) -> cells.set(cell, !digest.equals(committed.get(cell))));
        return cells;
    }

    private static Map<Integer, String> read(Session session, Clause digests, String isolation) throws SQLException {
        session.execute("SET TRANSACTION ISOLATION LEVEL " + isolation); // for the next one only
        return digests.query(session, row -> Map.entry(row.getInt(1), row.getString(2))).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /**
     * Gives up when a wait has brought no progress. One look at a large table may take longer than that wait.
     *
     * @param open says what is left, which never grows
     */
    private static void await(Database database, Callable<List<String>> open) throws Exception {
        Duration retryTime = database.limits().retryTime();
        Duration longest = retryTime.compareTo(LONGEST_WAIT) < 0 ? retryTime : LONGEST_WAIT;
        Outage pauses = new Outage(database);
        List<String> left = open.call();
        long progress = System.nanoTime();
        while (!left.isEmpty()) {
            pauses.pause();
            List<String> before = left;
            left = open.call();
            if (!left.containsAll(before)) {
                progress = System.nanoTime();
            } else if (System.nanoTime() - progress >= longest.toNanos()) {
                throw new IllegalPlan("After " + longest.toSeconds() + " s a transaction is still open ("
                        + String.join(", ", left) + "). It may commit rows below the newest, which no later run would"
                        + " read. Nothing was read; run the job again when it has ended.");
            }
        }
    }
}
