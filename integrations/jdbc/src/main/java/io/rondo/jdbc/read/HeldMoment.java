package io.rondo.jdbc.read;

import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.planned.io.HeldResources;
import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Moment;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.connection.Slot;
import java.io.Closeable;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The {@link Moment} at which a job reads all its tables of a database whose sessions cannot share a snapshot.
 *
 * <p>Transactions that begin while nothing commits see the same rows. So one is begun for each processor, between two looks at a
 * mark that every commit changes. If the marks are equal, tasks read side by side. Otherwise they take turns in one transaction.
 */
public final class HeldMoment extends JobSnapshots implements Closeable {
    private static final int MAX_TRANSACTIONS = 16;
    private static final int TRIES = 3;

    /** What a kind of database does for a moment. */
    public interface Transactions {
        /**
         * How many a job may keep open without shutting itself or others out.
         *
         * @param written the databases that the job writes to
         */
        int allowed(Session session, List<Database> written) throws Exception;

        /** A text that changes when another session commits; empty if the database has none. */
        Optional<String> commitMark(Session session) throws SQLException;

        /** Begins one that sees the rows as they are now, however long it is idle. */
        void beginHeld(Session session) throws SQLException;
    }

    private final Transactions transactions;
    private final Moment moment;
    private boolean taken;

    private HeldMoment(Transactions transactions, Moment moment) {
        this.transactions = transactions;
        this.moment = moment;
    }

    /** That of the job that this thread plans. If nobody would close it, there is none. */
    public static JobSnapshots of(Database database, Transactions transactions) throws Exception {
        return HeldResources.hold(
                        List.of(HeldMoment.class, database.dialect().identity(database.url())),
                        () -> Optional.of(new HeldMoment(transactions, Moment.reserve(database))))
                .map(JobSnapshots.class::cast)
                .orElseGet(JobSnapshots::new);
    }

    @Override
    public boolean lacksMoment() {
        return !taken;
    }

    @Override
    public Optional<Moment> moment(Database database, String table, List<Database> written, int spared)
            throws Exception {
        if (!taken) {
            taken = true;
            take(database, written, spared);
        }
        if (!moment.isHeld()) {
            return Optional.empty();
        }
        moment.serve(table);
        return Optional.of(moment);
    }

    @Override
    public String forSplits(Session session, String id, OptionalLong rows, boolean alone) {
        return moment.id();
    }

    private void take(Database database, List<Database> written, int spared) throws Exception {
        List<Slot> slots = new ArrayList<>();
        try {
            if (!connect(database, spared, slots)) {
                return;
            }
            Session first = slots.get(0).session();
            int processors = Math.min(MAX_TRANSACTIONS, Runtime.getRuntime().availableProcessors());
            int wanted = Math.min(
                    processors,
                    database.retrying(database.dialect()::isBusy, () -> transactions.allowed(first, written)));
            boolean room = true;
            while (room && slots.size() < wanted) {
                room = connect(database, spared, slots);
            }
            int usable = wanted == 0 ? 0 : begin(database, slots);
            for (int i = 0; i < usable; i++) {
                moment.add(slots.remove(0));
            }
        } finally {
            for (Slot unused : slots) {
                unused.close();
            }
        }
    }

    /** Returns whether there was room. */
    private static boolean connect(Database database, int spared, List<Slot> slots) throws Exception {
        try {
            return Slot.take(database, spared, slots.isEmpty() ? database::connect : database::connectOnce)
                    .map(slots::add)
                    .orElse(false);
        } catch (SQLException e) {
            if (slots.isEmpty() || !database.dialect().isBusy(e)) {
                throw e;
            }
            return false;
        }
    }

    /** Returns how many of the first slots see one moment. */
    private int begin(Database database, List<Slot> slots) throws Exception {
        for (int tried = 0; tried < TRIES && slots.size() > 1; tried++) {
            if (beginTogether(slots)) {
                return slots.size();
            }
            for (Slot slot : slots) {
                slot.session().rollBack();
            }
        }
        Session first = slots.get(0).session();
        return database.retrying(database.dialect()::isBusy, () -> {
            first.rollBack();
            transactions.beginHeld(first);
            return 1;
        });
    }

    /** The session with the marks begins last, since its transaction may see no later commit. */
    private boolean beginTogether(List<Slot> slots) {
        try {
            Session first = slots.get(0).session();
            Optional<String> before = transactions.commitMark(first);
            for (int i = slots.size() - 1; i >= 0; i--) {
                transactions.beginHeld(slots.get(i).session());
            }
            return before.isPresent() && before.equals(transactions.commitMark(first));
        } catch (SQLException | ConnectorRefusal e) {
            return false; // as when a writer of SQLite waits for those that have begun
        }
    }

    @Override
    public void close() throws IOException {
        moment.close();
    }
}
