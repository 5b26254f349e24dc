package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Committer;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;

/**
 * Commits a job's rows in one database. Preparing copies the staged rows of all tables and sets the {@link Marker} in
 * one prepared transaction; publishing commits that. A call that changes anything else first takes over from all
 * earlier calls.
 *
 * <p>If an operator rolls the prepared transaction back, the job waits: finishing would leave files without rows, and
 * copying the rows again would overrule the operator. A job must reach a database by one URL and user, because every
 * step must group the tables alike, even while the database is down.
 */
final class XaCommitter implements Committer {
    private static final String LOCK_TIMEOUT_STATE = "55P03";
    private static final int TAKEOVER_TRIES = 10;

    private final XAConnection connection;
    private final XAResource transactions;
    private final Session session;
    private final List<StagingTable> tables;
    private final Marker marker;
    private final long call;

    XaCommitter(XAConnection connection, List<StagingTable> tables, String job, long call) throws SQLException {
        this.connection = connection;
        this.transactions = connection.getXAResource();
        this.session = new Session(connection.getConnection(), Dialect.POSTGRES);
        this.tables = tables;
        this.marker = new Marker(session, tables.get(0).name(), job);
        this.call = call;
        session.beginWriting(sessionName(call));
    }

    /** The names of a job's committers sort as their calls. */
    private String sessionName(long ofCall) {
        return marker.id() + " " + HexFormat.of().toHexDigits(ofCall);
    }

    @Override
    public void reserve() throws SQLException, XAException {
        if (session.texts("SHOW max_prepared_transactions").contains("0")) {
            throw new IllegalPlan(
                    "The database cannot take part in a two-phase commit, since its max_prepared_transactions is 0."
                            + " Run ALTER SYSTEM SET max_prepared_transactions = 20,"
                            + " or as many as jobs commit at once, and restart it.");
        }
        takeOver();
        session.connection().setAutoCommit(false);
        session.execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED"); // to see what other committers have left
        marker.lock(call);
        for (StagingTable table : tables) {
            table.create(session);
        }
        requireOnlyCommitter();
        session.connection().commit();
    }

    /**
     * Only the database knows that two URLs lead to it. Their two transactions would not see each other's rows, and
     * could wait for each other's locks. Each committer leaves a comment on its first staging table, since comments are
     * seen from all schemas and by all users.
     */
    private void requireOnlyCommitter() throws SQLException {
        String comment = "rows of the job " + URLEncoder.encode(marker.job(), StandardCharsets.UTF_8);
        session.execute("SELECT pg_advisory_xact_lock(hashtext(?))", comment);
        session.execute("COMMENT ON TABLE " + tables.get(0).name() + " IS '" + comment + "'");
        if (session.texts("SELECT objoid FROM pg_description WHERE description = ?", comment)
                        .size()
                > 1) {
            throw new IllegalPlan(
                    "The job writes to this database through another URL too, and its rows must be one transaction."
                            + " Take all its tables from one Jdbc, and name those of other schemas as schema.table.");
        }
    }

    /**
     * An earlier call may still hold the marker: in the session of a stopped process, or in a transaction that it
     * prepares just now.
     */
    private void takeOver() throws SQLException, XAException {
        if (!marker.tableExists()) {
            marker.createTable();
        }
        session.execute("SET lock_timeout = '1s'");
        for (int tries = 1; ; tries++) {
            endSessions(sessionName(0), sessionName(call - 1));
            for (Branch branch : Branch.prepared(transactions, marker.id())) {
                if (branch.call() < call) {
                    transactions.rollback(branch);
                }
            }
            try {
                marker.claim(call);
                break;
            } catch (SQLException e) {
                if (!LOCK_TIMEOUT_STATE.equals(e.getSQLState()) || tries == TAKEOVER_TRIES) {
                    throw e;
                }
            }
        }
        session.execute("RESET lock_timeout");
    }

    private void endSessions(String firstName, String lastName) throws SQLException {
        session.execute(
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                        + " WHERE usename = session_user AND application_name COLLATE \"C\" BETWEEN ? AND ?",
                firstName,
                lastName);
    }

    @Override
    public String prepare(List<String> written) throws SQLException, XAException {
        takeOver();
        marker.keep(written, call);
        Branch branch = new Branch(marker.id(), call);
        transactions.start(branch, XAResource.TMNOFLAGS);
        marker.lock(call);
        if (!marker.setPublished(Marker.OPEN)) {
            throw committedByHand();
        }
        copy(written);
        transactions.end(branch, XAResource.TMSUCCESS);
        try {
            transactions.prepare(branch);
        } catch (XAException e) {
            if (e.getCause() instanceof SQLException cause) { // such as a deferred constraint
                throw Session.unlessLasting(cause);
            }
            throw e;
        }
        return Long.toString(call);
    }

    private void copy(List<String> receipts) throws SQLException {
        for (StagingTable table : tables) {
            table.copy(session, receipts);
        }
    }

    /**
     * The database forgets a transaction when it ends, so only the marker tells an earlier call's commit from a
     * rollback.
     */
    @Override
    public void publish(String prepared) throws SQLException, XAException {
        Branch branch = new Branch(marker.id(), Long.parseLong(prepared));
        if (Branch.prepared(transactions, marker.id()).contains(branch)) {
            try {
                transactions.commit(branch, false);
            } catch (XAException e) {
                if (!marker.is(Marker.PUBLISHED)) {
                    throw e;
                }
            }
        } else if (marker.is(Marker.REPEAT)) {
            repeat();
        }
        if (!marker.is(Marker.PUBLISHED)) {
            throw new IllegalPlan(
                    "The job's prepared transaction was rolled back by hand, so its rows are missing. To have them"
                            + " copied again, run " + marker.statementFor(Marker.REPEAT)
                            + ". To do without them, set the state to '" + Marker.PUBLISHED + "'.");
        }
    }

    private void repeat() throws SQLException, XAException {
        takeOver();
        session.connection().setAutoCommit(false);
        if (marker.setPublished(Marker.REPEAT)) {
            copy(marker.receipts());
        }
        session.connection().commit();
    }

    @Override
    public void clean(Optional<String> published) throws SQLException, XAException {
        if (!marker.tableExists() && !marker.mayCreateTable()) {
            return; // no call can have made anything
        }
        takeOver();
        for (StagingTable table : tables) {
            endSessions(table.name(), table.name()); // a stopped writer would keep the table from being dropped
            table.drop(session);
        }
        marker.end();
        if (published.isEmpty() && marker.is(Marker.PUBLISHED)) {
            throw committedByHand();
        }
    }

    private static IllegalPlan committedByHand() {
        return new IllegalPlan("The job's prepared transaction was committed by hand,"
                + " so its rows are there although the job has not committed.");
    }

    @Override
    public void close() throws IOException {
        try {
            connection.close();
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }
}
