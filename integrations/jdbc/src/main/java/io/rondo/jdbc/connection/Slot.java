package io.rondo.jdbc.connection;

import io.rondo.engine.executed.connector.Connectors;
import java.io.Closeable;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A connection that counts against a database's limit. A process counts its own, and processes share the limit through
 * numbered locks in the server, which end with their connection however its owner dies.
 */
public final class Slot implements Closeable {
    /** Its monitor guards the counts. The map is concurrent so that a step which connects may be declared stateless. */
    private static final Map<Pool, Integer> TAKEN_HERE = new ConcurrentHashMap<>();

    private static final long LOCAL_WAIT_MILLIS = 1_000;

    /** Each limit is counted apart, since the snapshots of a higher one could fill a lower one for ever. */
    private record Pool(String url, int limit) {
        Pool(Database database) {
            this(database.url().toString(), database.limits().connections());
        }
    }

    /** The queries that try to take the lock of one slot, and give it back. Each says whether it has. */
    public record Locks(String take, String release) {}

    private final Database database;
    private Session session;
    private int number = -1;

    private Slot(Database database) {
        this.database = database;
    }

    /**
     * Connects unless the limit is reached.
     *
     * @param spared how many slots are left to others
     */
    public static Optional<Slot> take(Database database, int spared, Callable<Session> connect) throws Exception {
        if (!countHere(database, spared)) {
            return Optional.empty();
        }
        Slot slot = new Slot(database);
        boolean taken = false;
        try {
            slot.session = connect.call();
            taken = slot.lock(spared);
            return taken ? Optional.of(slot) : Optional.empty();
        } finally {
            if (!taken) {
                slot.close();
            }
        }
    }

    private static boolean countHere(Database database, int spared) {
        synchronized (TAKEN_HERE) {
            boolean free = takenHere(database) < database.limits().connections() - spared;
            if (free) {
                TAKEN_HERE.merge(new Pool(database), 1, Integer::sum);
            }
            return free;
        }
    }

    private static int takenHere(Database database) {
        return TAKEN_HERE.getOrDefault(new Pool(database), 0);
    }

    /** Waits a while if this process has all slots, and returns whether it had. */
    static boolean awaitHere(Database database) throws Exception {
        return Connectors.waiting(() -> {
            synchronized (TAKEN_HERE) {
                boolean full = takenHere(database) >= database.limits().connections();
                if (full) {
                    TAKEN_HERE.wait(LOCAL_WAIT_MILLIS);
                }
                return full;
            }
        });
    }

    /** Behind a pooler a lock would stay on a connection of others, and the pool has its own limit. */
    private boolean lock(int spared) throws SQLException {
        if (!database.limits().limitsConnections()
                || session.dialect().slotLocks(0).isEmpty()
                || session.isPooled()) {
            return true;
        }
        for (int each = spared; each < database.limits().connections(); each++) {
            if (session.holds(locks(each).take())) {
                number = each;
                return true;
            }
        }
        return false;
    }

    private Locks locks(int slot) {
        return session.dialect().slotLocks(slot).orElseThrow();
    }

    public Session session() {
        return session;
    }

    /** The server ends a session a little after its connection, so the lock is given back first. */
    private void unlock() {
        try {
            if (number >= 0) {
                session.rollBack();
                session.holds(locks(number).release());
            }
        } catch (SQLException broken) {
            // The lock has ended with the connection.
        }
    }

    @Override
    public void close() throws IOException {
        try {
            if (session != null) {
                unlock();
                session.close();
            }
        } finally {
            synchronized (TAKEN_HERE) {
                TAKEN_HERE.compute(new Pool(database), (pool, taken) -> taken == 1 ? null : taken - 1);
                TAKEN_HERE.notifyAll();
            }
        }
    }
}
