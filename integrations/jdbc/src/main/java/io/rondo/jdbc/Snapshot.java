package io.rondo.jdbc;

import io.rondo.engine.executed.connector.Connectors;
import io.rondo.engine.planned.io.ConnectorRefusal;
import java.io.Closeable;
import java.io.IOException;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A snapshot of PostgreSQL that the submitter holds for a job's tasks. Its transaction touches no table, so it blocks no
 * change of one, not even the job's own.
 */
record Snapshot(JdbcUrl url, Slot slot, String id) implements Closeable {
    /** The first half of a shared advisory lock by which transactions show that they only read. */
    static final int READING_LOCK = 0x726F6E64;

    /** How versions of PostgreSQL say that a snapshot's transaction has ended. */
    private static final Set<String> ENDED_STATES = Set.of("22023", "42704", "55000");

    /** A pooler without a second connection lets its client wait, and says nothing. */
    private static final Map<String, String> SHORT_TIMEOUT = Map.of("socketTimeout", "5");

    private static final int PROBES = 5;
    private static final int ANSWER_SECONDS = 5;

    /** The id of the snapshot that tasks should read, or the empty string. */
    static String forJob(Database database) throws Exception {
        return database.snapshot().isPresent()
                ? database.snapshot().get()
                : JobSnapshots.of(database).forTasks(database);
    }

    /** One slot is left to tasks, which could not run otherwise. */
    static Optional<Snapshot> export(Database database) throws Exception {
        Optional<Slot> slot = Slot.take(database, 1, database::connectOnce);
        boolean usable = false;
        try {
            if (slot.isEmpty()) {
                if (database.limits().connections() > 1) { // with one, a table is read by a single task
                    warnOfNone(database, "The connections that Jdbc.maxConnections allows are in use.");
                }
                return Optional.empty();
            }
            Session session = slot.get().session();
            begin(session, database, "");
            session.execute("SET LOCAL idle_in_transaction_session_timeout = 0"); // as pg_dump does
            String id = session.texts("SELECT pg_export_snapshot()").get(0);
            Standby.tellOfMissingFeedback(session, database.url());
            usable = isUsable(database, id, session.isPooled());
            return usable ? Optional.of(new Snapshot(database.url(), slot.get(), id)) : Optional.empty();
        } catch (ConnectorRefusal unsupported) {
            warnOfNone(database, unsupported.getMessage());
            return Optional.empty();
        } finally {
            if (slot.isPresent() && !usable) {
                slot.get().close();
            }
        }
    }

    /** The snapshot may have taken the last connection, or the next may lead to another server. */
    private static boolean isUsable(Database database, String id, boolean pooled) throws Exception {
        Outage outage = new Outage(database);
        for (int probe = 1; ; probe++) {
            try (Session session = database.connectOnce(pooled ? SHORT_TIMEOUT : Map.of())) {
                return begin(session, database, id);
            } catch (SQLException e) {
                if (!Outage.isBusy(e) || probe == PROBES) {
                    warnOfNone(database, "There is no second connection beside it. " + e.getMessage());
                    return false;
                }
                outage.pause(); // a connection that was just closed still counts
            }
        }
    }

    private static void warnOfNone(Database database, String why) {
        Connectors.warn("No snapshot of " + database.url() + " is held, so each task reads the rows as they are when it"
                + " starts. " + why);
    }

    /**
     * Begins a transaction for reading. Its settings end with it, so none stays on a pooled connection. Returns whether
     * it sees the snapshot; one that the program has named must still be there.
     */
    static boolean begin(Session session, Database database, String id) throws SQLException {
        session.rollBack();
        session.connection().setAutoCommit(false);
        if (session.dialect() == Dialect.MARIADB) {
            session.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ");
        }
        if (session.dialect() != Dialect.POSTGRES) {
            return false;
        }
        try (Statement statement = session.connection().createStatement()) {
            // Scans that join one another would give the rows in another order each time.
            statement.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ;"
                    + (id.isEmpty() ? "" : " SET TRANSACTION SNAPSHOT '" + id + "';")
                    + " SET LOCAL TimeZone = 'UTC'; SET LOCAL IntervalStyle = postgres;"
                    + " SET LOCAL extra_float_digits = 3; SET LOCAL bytea_output = hex;"
                    + " SET LOCAL synchronize_seqscans = off; " + PostgresServer.WITHOUT_TIME_LIMITS + ";"
                    + " SELECT pg_advisory_xact_lock_shared(" + READING_LOCK + ", 0)");
            return !id.isEmpty();
        } catch (SQLException e) {
            if (id.isEmpty()
                    || database.snapshot().isPresent()
                    || !ENDED_STATES.contains(String.valueOf(e.getSQLState()))) {
                throw e;
            }
            Connectors.warn("The job's snapshot of " + database.url() + " has ended with its submitter's connection, so"
                    + " this task reads the rows as they are now.");
            return begin(session, database, "");
        }
    }

    /** Says so if the snapshot was lost while the job ran. */
    @Override
    public void close() throws IOException {
        try (slot) {
            if (!isConnected()) {
                Connectors.warn("The job's snapshot of " + url + " was lost with its connection. Tasks that started"
                        + " after that have read the rows as they were then; their logs say so.");
            }
        }
    }

    private boolean isConnected() {
        try {
            return slot.session().connection().isValid(ANSWER_SECONDS);
        } catch (SQLException broken) {
            return false;
        }
    }
}
