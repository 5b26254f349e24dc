package io.rondo.jdbc.connection;

import io.rondo.engine.executed.connector.Connectors;
import io.rondo.engine.planned.io.ConnectorRefusal;
import java.io.Closeable;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Open transactions that all see a database as it was at one moment. The tasks of a job borrow them in turn, if they run in the
 * submitter's process. That stands in for a snapshot where sessions cannot share one. Thread-safe.
 */
public final class Moment implements Closeable {
    /** Those of this process, by their database and their id. */
    private static final Map<List<String>, Moment> OPEN = new ConcurrentHashMap<>();

    private static final String SAVEPOINT = "SAVEPOINT rondo_moment";

    private final String database;
    private final String id;
    private final Set<String> tables = ConcurrentHashMap.newKeySet();

    /** Guarded by this moment, as the two below are. */
    private final Deque<Slot> free = new ArrayDeque<>();

    private int lent;
    private boolean closed;

    private Moment(String database, String id) {
        this.database = database;
        this.id = id;
    }

    /**
     * One without transactions, under the first id that no other job of this process has. A retry of a job is known by its splits,
     * which have the id. So that is no random one, and is empty for a job that runs alone.
     */
    public static Moment reserve(Database database) {
        for (int number = 0; ; number++) {
            Moment moment = new Moment(identity(database), number == 0 ? "" : Integer.toString(number));
            if (OPEN.putIfAbsent(List.of(moment.database, moment.id), moment) == null) {
                return moment;
            }
        }
    }

    /** Empty unless this process holds that moment for the table. */
    public static Optional<Moment> find(Database database, String id, String table) {
        return Optional.ofNullable(OPEN.get(List.of(identity(database), id)))
                .filter(moment -> moment.tables.contains(table));
    }

    private static String identity(Database database) {
        return database.dialect().identity(database.url());
    }

    public String id() {
        return id;
    }

    /** Takes over a connection whose transaction sees this moment. */
    public synchronized void add(Slot slot) throws SQLException {
        free.add(slot);
        slot.session().execute(SAVEPOINT);
    }

    /** Lets the readers of a table {@link #find} this moment. */
    public void serve(String table) {
        tables.add(table);
    }

    /** False if it has no transaction, as when the server has ended them. */
    public synchronized boolean isHeld() {
        return !closed && free.size() + lent > 0;
    }

    /** Empty if none is free. */
    synchronized Optional<Slot> borrow() {
        lent += free.isEmpty() ? 0 : 1;
        return Optional.ofNullable(free.poll());
    }

    /** Waits until a transaction is free, or none will be. */
    void await() throws Exception {
        Connectors.waiting(() -> {
            synchronized (this) {
                while (free.isEmpty() && isHeld()) {
                    wait();
                }
                return null;
            }
        });
    }

    void giveBack(Slot slot) throws IOException {
        boolean kept = unlocksTables(slot);
        synchronized (this) {
            lent--;
            kept = kept && !closed && free.add(slot);
            notifyAll();
        }
        if (!kept) {
            slot.close();
        }
    }

    /** As mysqldump does, so that an idle transaction blocks no migration. False if the transaction has ended. */
    private static boolean unlocksTables(Slot slot) {
        try {
            slot.session().execute("ROLLBACK TO " + SAVEPOINT);
            return true;
        } catch (SQLException | ConnectorRefusal ended) {
            return false;
        }
    }

    /** A transaction that is lent ends when it comes back. */
    @Override
    public synchronized void close() throws IOException {
        OPEN.remove(List.of(database, id), this);
        closed = true;
        notifyAll();
        while (!free.isEmpty()) {
            free.poll().close();
        }
    }
}
