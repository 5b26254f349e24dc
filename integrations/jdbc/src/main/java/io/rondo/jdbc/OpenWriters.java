package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Waits for the transactions that may still commit rows below the greatest value that is visible. Such rows would be
 * behind the position when they appear. SQLite has one writer at a time, and other databases do not tell.
 */
final class OpenWriters {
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
             SELECT virtualtransaction FROM pg_locks JOIN pg_stat_activity USING (pid)
            WHERE locktype = 'virtualxid' AND datname = current_database() AND usesysid IS NOT NULL
              AND application_name <> 'pg_dump'
              AND pid NOT IN (SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND pid IS NOT NULL AND classid =\s""" + Snapshot.READING_LOCK + ")";

    /** Only its own user and the members of {@code pg_read_all_stats} see when a transaction began. */
    private static final String STILL_OPEN = """
            SELECT DISTINCT virtualtransaction, coalesce('that of process ' || pid, 'a prepared one'),
              floor(extract(epoch FROM xact_start))::bigint
            FROM pg_locks LEFT JOIN pg_stat_activity USING (pid) WHERE virtualtransaction = ANY (?) ORDER BY 3 NULLS FIRST""";

    /** @param start in seconds since 1970 */
    record Transaction(String id, String name, Optional<Long> start) {}

    private OpenWriters() {}

    /**
     * Throws an {@link IllegalPlan} if a writer of the table stays open. Ends the session's transaction, in which the
     * greatest value was found.
     *
     * @param rows those that this run would read
     * @param changing the columns in which a change counts, beside the key
     * @param lingering the ids of other transactions that are not waited for; it gets those that stay open
     * @param repeatable whether the next run may read the same rows again
     * @return the oldest of the other transactions that stay open
     */
    static Optional<Transaction> await(
            Database database, Key key, Clause rows, List<String> changing, Set<String> lingering, boolean repeatable)
            throws Exception {
        Session session = key.relation().session();
        if (Standby.is(session)) {
            Standby.tellOfUnseenWriters(database.url());
            if (session.dialect() == Dialect.POSTGRES) {
                // Such a writer may be another table's, so it must not stop a job that cannot read its rows again.
                return awaitPrimary(database, session, lingering).filter(open -> repeatable);
            }
        }
        if (session.dialect() == Dialect.POSTGRES) {
            List<String> writers = session.texts(WRITERS);
            List<String> others = key.columns().get(0).isTime() ? session.texts(ALL_OTHERS) : List.of();
            session.rollBack();
            requireEnd(database, () -> names(stillOpen(session, writers)));
            List<String> awaited =
                    others.stream().filter(id -> !lingering.contains(id)).toList();
            await(database, briefWait(database), () -> names(stillOpen(session, awaited)));
            List<Transaction> left = stillOpen(session, others);
            left.forEach(open -> lingering.add(open.id()));
            return left.stream().findFirst();
        } else if (session.dialect() == Dialect.MARIADB) {
            Clause digests = digests(key, rows, changing);
            session.rollBack();
            BitSet unsettled = new BitSet();
            unsettled.set(0, CELLS);
            requireEnd(database, () -> {
                unsettled.and(uncommitted(session, digests));
                return unsettled.isEmpty()
                        ? List.of()
                        : List.of("uncommitted rows: at least " + unsettled.cardinality());
            });
        }
        return Optional.empty();
    }

    private static Duration briefWait(Database database) {
        return Collections.min(List.of(database.limits().writerWait(), Database.Limits.DEFAULT.writerWait()));
    }

    /** Waits for the writers of which a standby of PostgreSQL knows, and returns the oldest one that stays open. */
    private static Optional<Transaction> awaitPrimary(Database database, Session session, Set<String> lingering)
            throws Exception {
        Optional<String> end = Standby.endOfOpenWriters(session);
        session.rollBack();
        if (end.isEmpty()) {
            return Optional.empty();
        }
        List<String> left = Standby.oldestWriterBelow(session, end.get());
        if (!lingering.containsAll(left)) {
            left = await(database, briefWait(database), () -> Standby.oldestWriterBelow(session, end.get()));
            lingering.addAll(left);
        }
        return left.stream()
                .findFirst()
                .map(id -> new Transaction(id, "number " + id + " of the primary", Optional.empty()));
    }

    private static List<Transaction> stillOpen(Session session, List<String> ids) throws SQLException {
        return ids.isEmpty()
                ? List.of()
                : session.query(
                        row -> new Transaction(
                                row.getString(1), row.getString(2), Optional.ofNullable(row.getObject(3, Long.class))),
                        STILL_OPEN,
                        (Object) ids.toArray(String[]::new));
    }

    private static List<String> names(List<Transaction> open) {
        return open.stream().map(Transaction::name).toList();
    }

    /**
     * A digest that changes when another version of one of these rows becomes visible in PostgreSQL. Empty for a view or a
     * query, and for a user who may read only some columns.
     */
    static Optional<String> versions(Relation relation, Clause rows) throws SQLException {
        if (!relation.isTable()
                || relation.session()
                        .texts("SELECT 1 WHERE has_table_privilege(to_regclass(?), 'SELECT')", relation.sql())
                        .isEmpty()) {
            return Optional.empty();
        }
        return relation
                .select(Clause.of("concat(count(*), ' ', sum(hashtext(xmin::text)))"), rows)
                .query(relation.session(), row -> row.getString(1))
                .stream()
                .findFirst();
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
     * Returns what is left when a wait has brought no progress. One look at a large table may take longer than that wait.
     *
     * @param open says what is left, which never grows
     */
    private static List<String> await(Database database, Duration longest, Callable<List<String>> open)
            throws Exception {
        Outage pauses = new Outage(database);
        List<String> left = open.call();
        long progress = System.nanoTime();
        while (!left.isEmpty()) {
            pauses.pause();
            List<String> before = left;
            left = open.call();
            if (!left.containsAll(before)) {
                progress = System.nanoTime();
            } else if (Duration.ofNanos(System.nanoTime() - progress).compareTo(longest) >= 0) {
                break;
            }
        }
        return left;
    }

    private static void requireEnd(Database database, Callable<List<String>> open) throws Exception {
        List<String> left = await(database, database.limits().writerWait(), open);
        if (!left.isEmpty()) {
            throw refusal(String.join(", ", left), " A program can wait longer, with Jdbc.retryFor.");
        }
    }

    static IllegalPlan refusal(String open, String advice) {
        return new IllegalPlan("A transaction is still open (" + open
                + "). It may commit rows below the newest, which no later run would read. Nothing was read; run the job"
                + " again when it has ended." + advice);
    }
}
