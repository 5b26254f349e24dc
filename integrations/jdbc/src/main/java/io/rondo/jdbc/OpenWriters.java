package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Waits for the transactions that may still commit rows below the greatest value that is visible. Such rows would be
 * behind the position when they appear. SQLite has one writer at a time, and other databases do not tell.
 */
final class OpenWriters {
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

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
     */
    static void await(Database database, Key key, Clause rows) throws Exception {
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
            session.rollBack();
            await(database, () -> {
                long uncommitted = count(key, rows, "READ UNCOMMITTED") - count(key, rows, "READ COMMITTED");
                return uncommitted > 0 ? List.of("uncommitted rows: " + uncommitted) : List.of();
            });
        }
    }

    private static long count(Key key, Clause rows, String isolation) throws SQLException {
        key.relation().session().execute("SET TRANSACTION ISOLATION LEVEL " + isolation); // for the next one only
        return key.relation().count(rows);
    }

    private static void await(Database database, Callable<List<String>> open) throws Exception {
        Duration patience = database.limits().patience();
        Duration longest = patience.compareTo(LONGEST_WAIT) < 0 ? patience : LONGEST_WAIT;
        long beginning = System.nanoTime();
        Outage pauses = new Outage(database);
        for (List<String> left = open.call(); !left.isEmpty(); left = open.call()) {
            if (System.nanoTime() - beginning >= longest.toNanos()) {
                throw new IllegalPlan("After " + longest.toSeconds() + " s a transaction is still open ("
                        + String.join(", ", left) + "). It may commit rows below the newest, which no later run would"
                        + " read. Nothing was read; run the job again when it has ended.");
            }
            pauses.pause();
        }
    }
}
