package io.rondo.jdbc.connection;

import io.rondo.engine.executed.connector.Connectors;
import io.rondo.engine.planned.io.ConnectorRefusal;
import java.io.Closeable;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A task's way into a database. It connects when it is needed, keeps to the limit of connections, and waits out a full
 * or restarting server.
 *
 * <p>A task may need several connections, to read a table and to write others. So that tasks never wait for each other
 * in a circle, a thread that waits for a connection first gives up those that it has.
 */
public final class Link implements Closeable {
    private static final ThreadLocal<List<Link>> CONNECTED = ThreadLocal.withInitial(CopyOnWriteArrayList::new);

    /** Work that can be done again on a new connection, even if its commit was not answered. */
    public interface Work<T> {
        T on(Session session) throws Exception;
    }

    /** Saves what a transaction that spans calls has yet to give. */
    public interface Parting {
        void run() throws Exception;
    }

    private final Database database;
    private final Optional<Parting> parting;
    private final List<Link> ofThread = CONNECTED.get();
    private Optional<Moment> moment = Optional.empty();
    private Slot slot;
    private boolean blocksOthers;

    /** For one who leaves no transaction open between calls. */
    public Link(Database database) {
        this.database = database;
        this.parting = Optional.empty();
    }

    /** @param parting runs before the connection is given up for another one of the thread */
    public Link(Database database, Parting parting) {
        this.database = database;
        this.parting = Optional.of(parting);
    }

    /** Makes the link borrow the moment's transactions, in place of connecting. */
    public Link at(Optional<Moment> held) {
        moment = held;
        return this;
    }

    /** Does the work, and repeats it after a failure that passes. The session may differ from call to call. */
    public <T> T call(Work<T> work) throws Exception {
        return call(new Outage(database), work);
    }

    public <T> T call(Outage outage, Work<T> work) throws Exception {
        giveUpOthers(false);
        while (true) {
            try {
                return work.on(session(outage));
            } catch (SQLException e) {
                recover(outage, e);
            }
        }
    }

    /** Drops the connection, and pauses before the next. Throws if the failure will not pass. */
    public void recover(Outage outage, SQLException failure) throws Exception {
        close();
        if (moment.isPresent() && database.dialect().isRewritten(failure)) {
            throw new ConnectorRefusal(
                    "The table was truncated or rewritten after the job began. Run the job again.", failure);
        } else if (database.dialect().passes(failure)) {
            giveUpOthers(true);
        }
        outage.endure(failure);
    }

    private Session session(Outage outage) throws Exception {
        while (slot == null) {
            if (moment.isPresent() && !moment.get().isHeld()) {
                Connectors.warn("The job's transactions in " + database.url() + " have ended with their connections, so"
                        + " later tasks read the rows as they are then.");
                moment = Optional.empty();
            }
            slot = (moment.isPresent() ? moment.get().borrow() : Slot.take(database, 0, database::connectOnce))
                    .orElse(null);
            if (slot != null) {
                ofThread.add(this);
                blocksOthers = parting.isPresent() && database.dialect().blocksOthers(slot.session());
            } else if (!giveUpOthers(true)) {
                awaitTurn(outage);
            }
        }
        return moment.isPresent() ? new Session(slot.session().connection(), database.dialect(), true) : slot.session();
    }

    private void awaitTurn(Outage outage) throws Exception {
        if (moment.isPresent()) {
            moment.get().await();
        } else if (!Slot.awaitHere(database)) {
            outage.pause();
        }
    }

    /** Returns whether there were any. Without {@code all}, only those go that would block this link. */
    private boolean giveUpOthers(boolean all) throws Exception {
        boolean any = false;
        for (Link other : ofThread) {
            boolean blocks = other.blocksOthers
                    && other.database.url().toString().equals(database.url().toString());
            if (other != this && (all || blocks)) {
                try (other) {
                    other.parting.orElse(() -> {}).run();
                }
                any = true;
            }
        }
        return any;
    }

    /** Drops the connection; a later call makes a new one. */
    @Override
    public void close() throws IOException {
        Slot closing = slot;
        slot = null;
        ofThread.remove(this);
        if (closing != null && moment.isPresent()) {
            moment.get().giveBack(closing);
        } else if (closing != null) {
            closing.close();
        }
    }
}
