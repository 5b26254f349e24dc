package io.rondo.jdbc.write;

import java.sql.SQLException;
import java.util.List;

/**
 * What a database knows of a job's commit. Its state becomes {@code published} in the transaction that copies the job's
 * rows, so it tells whether they are there. It also has the number of the latest call, by which late calls are refused.
 * For those it stays a week after the job's end.
 *
 * <pre>
 * from             to         when
 * none             open       the job reserves
 * open             published  the prepared transaction commits
 * open             checked    preparing has rehearsed a transaction that cannot be prepared
 * checked          open       a later call prepares again
 * open             repeat     a person wants the rows of a transaction that was rolled back by hand
 * checked, repeat  published  publishing has copied the rows
 * any              published  a person does without the rows
 * </pre>
 *
 * The entries of a {@link DatabaseLedger} and the lists of {@link Replacements} are stored as markers too, so that they
 * need no further rights. Their state is {@code note}, and their text takes the place of the receipts.
 */
public abstract class Marker {
    /** The rows are not in the target. */
    public static final String OPEN = "open";

    /** The rows have passed all checks, and are copied after the decision. */
    public static final String CHECKED = "checked";

    public static final String PUBLISHED = "published";

    /** Set by a person, to have the rows copied anew after their transaction was rolled back by hand. */
    public static final String REPEAT = "repeat";

    public static final String NOTE = "note";

    /** A line among the receipts from the reservation on, and the only one after the end. See {@link TableZones}. */
    public static final String CURRENT = "since 0.8.0";

    /** Their names in lower case are those of columns. */
    public enum Field {
        STATE,
        LATEST_CALL,
        /** Lines of text: the receipts of the chosen attempts, and each table's name and {@link Change}. */
        RECEIPTS,
        ENDED
    }

    /** The name of the job's first staging table. */
    public final String id;

    public final String job;

    protected Marker(String id, String job) {
        this.id = id;
        this.job = job;
    }

    /** Makes the place of markers, if it is missing. Called outside a transaction. */
    public abstract void createStore() throws SQLException;

    /** Locks the marker until the transaction ends; a new one is open. */
    public abstract void lock() throws SQLException;

    /** Returns null if there is no value, or no marker. Never waits for a lock on the marker. */
    public abstract String get(Field field) throws SQLException;

    public abstract void setState(String state) throws SQLException;

    public abstract void setLatestCall(long call) throws SQLException;

    public abstract void setReceipts(List<String> lines) throws SQLException;

    /** Notes the job's end, and drops the receipts. */
    public abstract void end() throws SQLException;

    /** Removes the markers of jobs that ended long ago. Called outside a transaction. */
    public abstract void removeOld() throws SQLException;

    public abstract void remove() throws SQLException;

    /** Locks the marker of a note, and returns its latest text, whatever the transaction's snapshot is. Null if it is new. */
    public String lockNote() throws SQLException {
        lock();
        setState(NOTE);
        return get(Field.RECEIPTS);
    }

    /** The statement by which a person sets the state. */
    public abstract String statementFor(String state);

    public boolean is(String state) throws SQLException {
        return state.equals(get(Field.STATE));
    }

    /** Whether the job has begun, and has neither published its rows nor ended. */
    public boolean isPending() throws SQLException {
        return get(Field.STATE) != null && !is(PUBLISHED) && get(Field.ENDED) == null;
    }

    /** Sets the state and reads it back. Rows that came without their marker would be copied again. */
    public void advance(String state) throws SQLException {
        setState(state);
        require(state);
    }

    public void require(String state) throws SQLException {
        if (!is(state)) {
            throw new SQLException("The marker " + id + " is not '" + state + "', although the database has reported"
                    + " no error. Look at the triggers, rules and policies of " + TableMarker.TABLE + ".");
        }
    }

    public List<String> receipts() throws SQLException {
        String lines = get(Field.RECEIPTS);
        return lines == null ? List.of() : lines.lines().toList();
    }

    /** The line {@link #CURRENT}, unless an earlier release has reserved the job. */
    List<String> release() throws SQLException {
        return receipts().stream().filter(CURRENT::equals).toList();
    }

    /** The condition for the markers of jobs that an earlier release has reserved, and that have published. */
    public static String earlier(String state, String receipts) {
        return state + " = '" + PUBLISHED + "' AND COALESCE(" + receipts + ", '') NOT LIKE '%" + CURRENT + "%'";
    }

    public void requireNoLaterCall(long call) throws SQLException {
        String latest = get(Field.LATEST_CALL);
        if (latest != null && Long.parseLong(latest) > call) {
            throw takenOver();
        }
    }

    /** Makes this call the latest. Waits while an earlier one has the lock, and throws if there was a later one. */
    public void claim(long call) throws SQLException {
        lock();
        requireNoLaterCall(call);
        setLatestCall(call);
    }

    /** Takes the lock, if this is still the latest call and the job has not ended. */
    public void hold(long call) throws SQLException {
        lock();
        if (!Long.toString(call).equals(get(Field.LATEST_CALL)) || get(Field.ENDED) != null) {
            throw takenOver();
        }
    }

    private SQLException takenOver() {
        return new SQLException("A later call has taken over the commit of " + job + ".");
    }
}
