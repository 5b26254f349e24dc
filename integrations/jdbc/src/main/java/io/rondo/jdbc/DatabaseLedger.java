package io.rondo.jdbc;

import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.planned.io.PendingTables;
import io.rondo.engine.planned.io.RunLedger;
import io.rondo.engine.planned.io.ServerLedger;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Driver;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * A ledger whose entries are {@link Marker}s. Each call has a connection of its own, unless the ledger holds a lock. Calls
 * wait out a restart of the server.
 */
final class DatabaseLedger implements ServerLedger {
    private static final int SQLITE_CANNOT_OPEN = 14;
    private static final int PING_SECONDS = 10;

    /** Begins each stored value, since PostgreSQL takes an empty comment for none. */
    private static final String PRESENT = "=";

    private final Database database;
    private final List<String> tables;

    /** Kept, since heartbeats and a run's last step have no class loader of the job in which to find it. */
    private final Driver driver;

    /** The user and the schema, or the path of SQLite's file. */
    private final String home;

    /** The connection that has the lock, or null. Guarded by this object's monitor. */
    private Slot held;

    private interface Work<T> {
        T on(Server server) throws SQLException;
    }

    private DatabaseLedger(Database database, List<String> tables, Driver driver, String home) {
        this.database = database;
        this.tables = tables;
        this.driver = driver;
        this.home = home;
    }

    /** As {@link io.rondo.engine.planned.io.TrackedSink#ledger}. Does not wait for a server that is out of reach. */
    static Optional<RunLedger> open(Database database, List<String> tables, boolean create) throws Exception {
        String home =
                switch (database.dialect()) {
                    case POSTGRES -> "SELECT concat_ws(' ', current_user, current_schema())";
                    case MARIADB -> "SELECT substring_index(current_user(), '@', 1)";
                    default -> "SELECT file FROM pragma_database_list WHERE name = 'main'";
                };
        try (Session session = create ? database.connect() : TableSource.connectToExisting(database)) {
            String found = session.texts(home).get(0); // empty for a database in memory, which the reservation refuses
            return found.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new DatabaseLedger(database, tables, database.driver(), found));
        } catch (SQLException e) {
            if (!create && database.dialect() == Dialect.SQLITE && e.getErrorCode() == SQLITE_CANNOT_OPEN) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public String address() {
        return database.url().toString();
    }

    @Override
    public String scope() {
        return RunLedger.digest(home);
    }

    /** SQLite has one writer at a time, so a heartbeat in it would wait for the job's own transaction. */
    @Override
    public Optional<Site> site() {
        return database.dialect() == Dialect.SQLITE
                ? Optional.of(new Site(new LocalStorage(), Path.of(home).toUri().toString()))
                : Optional.empty();
    }

    @Override
    public List<String> keys(String prefix) throws IOException {
        return call(server -> {
            List<String> keys = new ArrayList<>();
            if (server instanceof PostgresServer postgres) {
                keys.addAll(CommentMarker.jobs(postgres, prefix));
            }
            keys.addAll(TableMarker.jobs(server, prefix));
            return keys;
        });
    }

    @Override
    public Map<String, PendingTables> pendingCommits() throws IOException {
        return call(server -> MarkedCommit.all(database, server));
    }

    @Override
    public Optional<String> get(String key) throws IOException {
        return call(server -> valueIn(server.note(key, tables).get(Marker.Field.RECEIPTS)));
    }

    private static Optional<String> valueIn(String stored) {
        return Optional.ofNullable(stored)
                .filter(text -> text.startsWith(PRESENT))
                .map(text -> text.substring(PRESENT.length()));
    }

    @Override
    public void put(String key, String value) throws IOException {
        if (!compareAndSet(key, Optional.empty(), value)) {
            throw new IOException("the database does not show the entry " + key + " that it has just stored");
        }
    }

    /** Evidence: the value is read back after the commit. */
    @Override
    public boolean compareAndSet(String key, Optional<String> expected, String value) throws IOException {
        return call(server -> {
            Marker note = server.note(key, tables);
            note.createStore();
            if (note instanceof TableMarker) { // a record that cannot be removed would stand for each later run
                server.run("DELETE FROM " + TableMarker.TABLE + " WHERE 1 = 0");
            }
            server.transaction(() -> {
                Optional<String> present = valueIn(note.lockNote());
                if (present.equals(expected)) {
                    note.setReceipts(List.of(PRESENT + value));
                } else if (present.isEmpty()) {
                    note.remove(); // locking has made it
                }
            });
            return valueIn(note.get(Marker.Field.RECEIPTS)).equals(Optional.of(value));
        });
    }

    @Override
    public void remove(Collection<String> keys) throws IOException {
        call(server -> {
            server.transaction(() -> {
                for (String key : new TreeSet<>(keys)) {
                    server.note(key, tables).remove();
                }
            });
            return null;
        });
    }

    @Override
    public synchronized boolean lock(String name) {
        try {
            if (held != null && held.session().connection().isValid(PING_SECONDS)) {
                return true;
            }
            unlock();
            held = SessionLocks.take(database, this::connect, name).orElse(null);
            return held != null;
        } catch (Exception e) {
            return false; // the heartbeat must do, and its write reports what is wrong
        }
    }

    @Override
    public synchronized void unlock() {
        Slot closing = held;
        held = null;
        try {
            if (closing != null) {
                closing.close();
            }
        } catch (IOException broken) {
            // The lock has ended with the connection.
        }
    }

    @Override
    public boolean isReleased(String name, Duration since) throws IOException {
        return call(server -> SessionLocks.isReleased(server.session, name, since));
    }

    private Session connect() throws Exception {
        return database.connectOnce(driver, Map.of());
    }

    private synchronized <T> T call(Work<T> work) throws IOException {
        try {
            return database.retrying(Outage::passes, () -> once(work));

        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new IOException(database.url() + ": " + database.url().hiddenIn(e.getMessage()), e);
        }
    }

    private <T> T once(Work<T> work) throws Exception {
        try (Session own = held == null ? connect() : null;
                Server server = Server.on(own == null ? held.session() : own, database.url(), "", "")) {
            return work.on(server);
        } catch (SQLException e) {
            if (held != null && !held.session().connection().isValid(PING_SECONDS)) {
                unlock();
                return once(work);
            }
            throw e;
        }
    }
}
