package io.rondo.jdbc.postgres;

import io.rondo.engine.executed.connector.Connectors;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.recorded.Advice;
import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Outage;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.connection.Slot;
import io.rondo.jdbc.read.Reading;
import java.io.Closeable;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;

/**
 * A snapshot of PostgreSQL that the submitter holds for a job's tasks. Its transaction touches no table, so it blocks no
 * change of one, not even the job's own.
 */
record Snapshot(Slot slot, String id) implements Closeable {
    /** The first half of a shared advisory lock by which transactions show that they only read. */
    static final int READING_LOCK = 0x726F6E64;

    /** A pooler without a second connection lets its client wait, and says nothing. */
    private static final Map<String, String> SHORT_TIMEOUT = Map.of("socketTimeout", "5");

    private static final int PROBES = 5;

    /** One slot is left to tasks, which could not run otherwise. */
    static Optional<Snapshot> export(Database database) throws Exception {
        Optional<Slot> slot = Slot.take(database, 1, database::connectOnce);
        boolean usable = false;
        try {
            if (slot.isEmpty()) {
                if (database.limits().connections() > 1) { // with one, a table is read by a single task
                    tellOfNone(
                            database,
                            "The connections that " + new Advice("Jdbc.maxConnections", "--connections").inWarning()
                                    + " allows are in use.");
                }
                return Optional.empty();
            }
            Session session = slot.get().session();
            Reading reading = Reading.of(database.dialect());
            reading.begin(session, database, "");
            session.execute("SET LOCAL idle_in_transaction_session_timeout = 0"); // as pg_dump does
            String id = session.texts("SELECT pg_export_snapshot()").get(0);
            Standby.tellOfMissingFeedback(session, database.url());
            usable = isUsable(database, id, session.isPooled());
            return usable ? Optional.of(new Snapshot(slot.get(), id)) : Optional.empty();
        } catch (ConnectorRefusal unsupported) {
            tellOfNone(database, unsupported.getMessage());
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
                return Reading.of(database.dialect()).begin(session, database, id);
            } catch (SQLException e) {
                if (!database.dialect().isBusy(e) || probe == PROBES) {
                    tellOfNone(database, "There is no second connection beside it. " + e.getMessage());
                    return false;
                }
                outage.pause(); // a connection that was just closed still counts
            }
        }
    }

    private static void tellOfNone(Database database, String why) {
        Connectors.notice("No snapshot of " + database.url()
                + " is held, so the job fails if it finds that a table changes before it is read. " + why);
    }

    @Override
    public void close() throws IOException {
        slot.close();
    }
}
