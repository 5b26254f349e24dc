package io.rondo.jdbc.postgres;

import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.read.OpenWriters;
import io.rondo.jdbc.read.OpenWriters.Transaction;
import io.rondo.jdbc.read.Reading;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Finds the {@link OpenWriters} of a table by their locks. */
final class PostgresWriters {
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

    private PostgresWriters() {}

    /** As {@link Reading#await}. */
    static Optional<Transaction> await(OpenWriters open) throws Exception {
        Session session = open.key().relation().session();
        if (Standby.is(session)) {

            // Such a writer may be another table's, so it must not stop a job that cannot read its rows again.
            return awaitPrimary(open, session).filter(writer -> open.repeatable());
        }
        List<String> writers = session.texts(WRITERS);
        List<String> others = open.key().columns().get(0).isTime() ? session.texts(ALL_OTHERS) : List.of();
        session.rollBack();
        open.requireEnd(() -> names(stillOpen(session, writers)));
        List<String> awaited =
                others.stream().filter(id -> !open.lingering().contains(id)).toList();
        open.awaitBriefly(() -> names(stillOpen(session, awaited)));
        List<Transaction> left = stillOpen(session, others);
        left.forEach(other -> open.lingering().add(other.id()));
        return left.stream().findFirst();
    }

    /** Waits for the writers of which a standby knows, and returns the oldest one that stays open. */
    private static Optional<Transaction> awaitPrimary(OpenWriters open, Session session) throws Exception {
        Optional<String> end = Standby.endOfOpenWriters(session);
        session.rollBack();
        if (end.isEmpty()) {
            return Optional.empty();
        }
        List<String> left = Standby.oldestWriterBelow(session, end.get());
        if (!open.lingering().containsAll(left)) {
            left = open.awaitBriefly(() -> Standby.oldestWriterBelow(session, end.get()));
            open.lingering().addAll(left);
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
}
