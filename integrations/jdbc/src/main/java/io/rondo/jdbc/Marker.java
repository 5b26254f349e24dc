package io.rondo.jdbc;

import java.sql.SQLException;
import java.util.List;

/**
 * A job's row in the table {@code rondo_commits}. Its state becomes {@code published} in the transaction that copies
 * the job's rows, so it tells whether they are there. It also has the number of the latest call, by which late calls
 * are refused. For those it stays a week after the job's end.
 *
 * @param id the name of the job's first staging table
 */
record Marker(Session session, String id, String job) {
    /** The rows are not in the target. */
    static final String OPEN = "open";

    static final String PUBLISHED = "published";
    /** Set by a person, to have the rows copied anew after their transaction was rolled back by hand. */
    static final String REPEAT = "repeat";

    boolean tableExists() throws SQLException {
        return session.texts("SELECT to_regclass('rondo_commits')").get(0) != null;
    }

    boolean mayCreateTable() throws SQLException {
        return session.query(row -> row.getBoolean(1), "SELECT has_schema_privilege(current_schema(), 'CREATE')")
                .get(0);
    }

    /** The lock is needed, since two sessions may both find that the table does not exist. */
    void createTable() throws SQLException {
        session.execute("""
                DO $$ BEGIN
                  PERFORM pg_advisory_xact_lock(hashtext('rondo_commits'));
                  CREATE TABLE IF NOT EXISTS rondo_commits (
                    id text PRIMARY KEY, job text NOT NULL, state text NOT NULL, latest_call bigint NOT NULL,
                    receipts text[], ended timestamptz);
                END $$""");
    }

    /**
     * Makes this call the latest. Waits while an earlier one has the row locked, and throws if there was a later one.
     */
    void claim(long call) throws SQLException {
        session.execute(
                "INSERT INTO rondo_commits SELECT ?, ?, ?, ?"
                        + " WHERE NOT EXISTS (SELECT FROM rondo_commits WHERE id = ?) ON CONFLICT DO NOTHING",
                id,
                job,
                OPEN,
                call,
                id);
        requireLatest(session.execute(
                "UPDATE rondo_commits SET latest_call = ? WHERE id = ? AND latest_call <= ?", call, id, call));
    }

    /** Locks the row until the transaction ends, if this is still the latest call and the job has not ended. */
    void lock(long call) throws SQLException {
        requireLatest(session.texts(
                        "SELECT id FROM rondo_commits WHERE id = ? AND latest_call = ? AND ended IS NULL FOR UPDATE",
                        id,
                        call)
                .size());
    }

    private void requireLatest(long rows) throws SQLException {
        if (rows == 0) {
            throw new SQLException("A later call has taken over the commit of " + job + ".");
        }
    }

    /** Keeps the receipts of the chosen attempts, for {@link #REPEAT}. */
    void keep(List<String> receipts, long call) throws SQLException {
        session.execute(
                "UPDATE rondo_commits SET receipts = ? WHERE id = ? AND latest_call = ?",
                receipts.toArray(String[]::new),
                id,
                call);
    }

    List<String> receipts() throws SQLException {
        return session.texts("SELECT unnest(receipts) FROM rondo_commits WHERE id = ?", id);
    }

    boolean is(String state) throws SQLException {
        return session.texts("SELECT state FROM rondo_commits WHERE id = ?", id).contains(state);
    }

    /** Returns false if the state is another than {@code from}. */
    boolean setPublished(String from) throws SQLException {
        return session.execute("UPDATE rondo_commits SET state = ? WHERE id = ? AND state = ?", PUBLISHED, id, from)
                == 1;
    }

    /** The statement by which a person sets the state. */
    String statementFor(String state) {
        return "UPDATE rondo_commits SET state = '" + state + "' WHERE id = '" + id + "'";
    }

    /** Notes the job's end, and removes the rows of jobs that ended long ago. */
    void end() throws SQLException {
        session.execute("UPDATE rondo_commits SET ended = now(), receipts = NULL WHERE id = ?", id);
        session.execute("DELETE FROM rondo_commits WHERE id IN (SELECT id FROM rondo_commits"
                + " WHERE ended < now() - interval '7 days' FOR UPDATE SKIP LOCKED)");
    }
}
