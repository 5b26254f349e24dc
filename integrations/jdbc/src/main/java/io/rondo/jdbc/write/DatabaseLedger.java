package io.rondo.jdbc.write;

import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.planned.io.PendingTables;
import io.rondo.engine.planned.io.RunLedger;
import io.rondo.engine.planned.io.ServerLedger;
import io.rondo.engine.planned.io.TableMemory;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.connection.Slot;
import io.rondo.jdbc.sql.QualifiedName;
import io.rondo.jdbc.sql.SqlWords;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Driver;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A ledger whose entries are {@link Marker}s. Each call has a connection of its own, unless the ledger holds a lock. Calls
 * wait out a restart of the server. After a failover, old connections may stay silent for a quarter of an hour. So a reply that misses
 * its deadline drops the connection, and the call is repeated on a new one.
 */
public final class DatabaseLedger implements ServerLedger {

    /** For each reply. It doubles with each repetition of a call, so that a slow server still gets through. */
    private static final int DEADLINE_SECONDS = 10;

    private static final int MAX_DEADLINE_SECONDS = 160;
    private static final int KEYS_OF_CALL = 100;

    /** One for a snapshot, and one for a task. */
    private static final int MIN_SPARED = 2;

    /** Begins each stored value, since PostgreSQL takes an empty comment for none. */
    private static final String PRESENT = "=";

    private final Database database;
    private final List<String> tables;

    /** Kept, since heartbeats and a run's last step have no class loader of the job in which to find it. */
    private final Driver driver;

    /** The user and the schema, or the path of the database's file. */
    private final String home;

    /** The connection that has the lock, or null. Guarded by this object's monitor. */
    private Slot held;

    /** By {@link TrackedSink#target}; empty until they are needed. Guarded by this object's monitor. */
    private Map<String, Spellings> spellings = Map.of();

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
    public static Optional<RunLedger> open(Database database, List<String> tables, boolean create) throws Exception {
        String home = Writing.of(database.dialect()).homeQuery();
        try (Session session = create ? database.connect() : database.connectToExisting()) {
            String found = session.texts(home).get(0); // empty for a database in memory, which the reservation refuses
            return found.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new DatabaseLedger(database, tables, database.driver(), found));
        } catch (SQLException e) {
            if (!create && database.dialect().isMissing(e)) {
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

    /** A file has one writer at a time, so a heartbeat in it would wait for the job's own transaction. */
    @Override
    public Optional<Site> site() {
        return Writing.of(database.dialect()).isFile()
                ? Optional.of(new Site(new LocalStorage(), Path.of(home).toUri().toString()))
                : Optional.empty();
    }

    @Override
    public synchronized Spellings spellingsOf(TrackedSink sink) throws IOException {
        if (spellings.isEmpty()) {
            spellings = call(this::spell);
        }
        return spellings.get(sink.target());
    }

    /**
     * 0.6.0 knows a table only as a job spells it, which may mean another table in another search path. A table that lies beside
     * the usual ledger is also known as {@code ./NAME}, so that both can be restored under another name.
     */
    private Map<String, Spellings> spell(Server server) throws SQLException {
        boolean qualified = server.qualifiesNames(tables);
        Map<String, Spellings> all = new HashMap<>();
        for (String table : tables) {
            if (!SqlWords.isUsualName(table)) {
                all.put(database.nameOf(table), Spellings.of(SqlWords.unquoted(table)));
                continue;
            }
            QualifiedName name = server.resolve(table);
            String spelt = SqlWords.unquoted(table);
            List<String> certain = new ArrayList<>(List.of(name.text()));
            List<String> likely = new ArrayList<>(List.of(spelt, name.text()));
            if (server.resolve(TableMarker.TABLE).schema().equals(name.schema())) {
                certain.add("./" + name.table());
                likely.add(name.table());
            }
            List<String> written = qualified
                    ? List.of(name.text())
                    : Stream.concat(Stream.of(spelt), certain.stream()).toList();
            all.put(
                    database.nameOf(table),
                    new Spellings(
                            name.text(), server.lastingName(table).orElse(name.text()), written, certain, likely));
        }
        return all;
    }

    @Override
    public List<String> keys(String prefix) throws IOException {
        return call(server -> {
            List<String> keys = new ArrayList<>(server.markedJobs(tables, prefix));
            for (String ledger : othersWith(prefix, server)) {
                keys.addAll(server.session.texts("SELECT job FROM " + ledger + " WHERE job LIKE ?", prefix + "%"));
            }
            return keys;
        });
    }

    private List<String> othersWith(String key, Server server) throws SQLException {
        return key.startsWith(TableMemory.PREFIX) ? server.readableMarkerTables(tables) : List.of();
    }

    private Optional<String> read(String key, Server server) throws SQLException {
        Marker note = server.note(key, tables);
        String stored = note.get(Marker.Field.RECEIPTS);
        for (String ledger : stored == null ? othersWith(key, server) : List.<String>of()) {
            stored = stored != null
                    ? stored
                    : new TableMarker(server, ledger, note.id, key, tables).get(Marker.Field.RECEIPTS);
        }
        return valueIn(stored);
    }

    @Override
    public Map<String, PendingTables> pendingCommits() throws IOException {
        return call(server -> MarkedCommit.all(database, server, tables));
    }

    @Override
    public Optional<String> get(String key) throws IOException {
        return call(server -> read(key, server));
    }

    @Override
    public Map<String, String> values(List<String> keys) throws IOException {
        Map<String, String> values = new HashMap<>();
        for (int from = 0; from < keys.size(); from += KEYS_OF_CALL) {
            List<String> some = keys.subList(from, Math.min(keys.size(), from + KEYS_OF_CALL));
            call(server -> {
                for (String key : some) {
                    read(key, server).ifPresent(value -> values.put(key, value));
                }
                return null;
            });
        }
        return values;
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
            if (note instanceof TableMarker row) { // a record that cannot be removed would stand for each later run
                row.requireRemovable();
                if (key.startsWith(TableMemory.PREFIX) && key.contains(TableMemory.HELD)) {
                    server.showMarkersToWriters(tables);
                }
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
            if (held != null && held.session().connection().isValid(DEADLINE_SECONDS)) {
                return true;
            }
            unlock();
            held = lockOnNewConnection(name).orElse(null);
            return held != null;
        } catch (Exception e) {
            return false; // the heartbeat must do, and its write reports what is wrong
        }
    }

    /** Empty if the connection could keep tasks waiting, or if other sessions might not see the lock. */
    private Optional<Slot> lockOnNewConnection(String name) throws Exception {
        Optional<Slot> slot = Slot.take(
                database, Math.max(MIN_SPARED, database.limits().connections() / 2), () -> connect(DEADLINE_SECONDS));
        boolean locked = false;
        try {
            locked = slot.isPresent()
                    && Writing.of(database.dialect()).lockRun(slot.get().session(), name);
            return locked ? slot : Optional.empty();
        } finally {
            if (slot.isPresent() && !locked) {
                slot.get().close();
            }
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
        return call(server -> Writing.of(database.dialect()).isRunReleased(server.session, name, since));
    }

    /** Some drivers would wait for a login without end. */
    private Session connect(int seconds) throws Exception {
        Session session = database.connectOnce(driver, Map.of("loginTimeout", Integer.toString(seconds)));
        return session.handTo(() -> session.withDeadline(seconds));
    }

    private synchronized <T> T call(Work<T> work) throws IOException {
        try {
            AtomicInteger seconds = new AtomicInteger(DEADLINE_SECONDS);
            return database.retrying(
                    database.dialect()::passes,
                    () -> once(work, seconds.getAndUpdate(last -> Math.min(2 * last, MAX_DEADLINE_SECONDS))));
        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new IOException(database.url() + ": " + database.url().hiddenIn(e.getMessage()), e);
        }
    }

    private <T> T once(Work<T> work, int seconds) throws Exception {
        try (Session own = held == null ? connect(seconds) : null;
                Server server =
                        Server.on(own == null ? held.session().withDeadline(seconds) : own, database.url(), "", "")) {
            try {
                return work.on(server);
            } catch (ConnectorRefusal e) {
                Map<String, List<String>> rights = new LinkedHashMap<>();
                tables.forEach(table -> rights.put(table, Grants.neededFor(LoadRules.APPEND)));
                throw server.withGrants(e, rights);
            }
        } catch (SQLException e) {
            if (held != null && !held.session().connection().isValid(DEADLINE_SECONDS)) {
                unlock();
                return once(work, seconds);
            }
            throw e;
        }
    }
}
