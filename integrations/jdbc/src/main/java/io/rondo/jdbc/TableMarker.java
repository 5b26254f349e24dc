package io.rondo.jdbc;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;

/** A job's row in the table {@code rondo_commits}. */
final class TableMarker extends Marker {
    static final String TABLE = "rondo_commits";

    private final Server server;
    private final List<String> targets;
    private final Session session;
    private final boolean postgres;
    private boolean tableSeen;

    TableMarker(Server server, String id, String job, List<String> targets) {
        super(id, job);
        this.server = server;
        this.targets = targets;
        this.session = server.session;
        this.postgres = session.dialect() == Dialect.POSTGRES;
    }

    private boolean tableExists() throws SQLException {
        tableSeen = tableSeen || server.exists(TABLE);
        return tableSeen;
    }

    @Override
    void createStore() throws SQLException {
        if (!tableExists()) {
            server.createMarkerTable(targets);
        }
    }

    @Override
    void lock() throws SQLException {
        if (get(Field.STATE) == null) {
            session.execute(
                    "INSERT INTO rondo_commits (id, job, state, latest_call) VALUES (?, ?, ?, -1)"
                            + (session.dialect() == Dialect.MARIADB
                                    ? " ON DUPLICATE KEY UPDATE id = id"
                                    : postgres ? " ON CONFLICT DO NOTHING" : ""),
                    id,
                    job,
                    OPEN);
        }
        if (session.dialect() != Dialect.SQLITE) { // whose transactions exclude each other
            session.texts("SELECT id FROM rondo_commits WHERE id = ? FOR UPDATE", id);
        }
    }

    @Override
    String get(Field field) throws SQLException {
        if (!tableExists()) {
            return null;
        }
        String column = postgres && field == Field.RECEIPTS
                ? "array_to_string(receipts, chr(10))"
                : field.name().toLowerCase(Locale.ROOT);
        List<String> values = session.texts("SELECT " + column + " FROM rondo_commits WHERE id = ?", id);
        return values.isEmpty() ? null : values.get(0);
    }

    @Override
    String lockNote() throws SQLException {
        String seen = super.lockNote();
        return session.dialect() == Dialect.MARIADB
                ? session.texts("SELECT receipts FROM rondo_commits WHERE id = ? FOR UPDATE", id)
                        .get(0)
                : seen;
    }

    @Override
    void remove() throws SQLException {
        if (tableExists()) {
            session.execute("DELETE FROM rondo_commits WHERE id = ?", id);
        }
    }

    /** The jobs of all markers in the table that begin with a text without wildcards. */
    static List<String> jobs(Server server, String prefix) throws SQLException {
        return server.exists(TABLE)
                ? server.session.texts("SELECT job FROM rondo_commits WHERE job LIKE ?", prefix + "%")
                : List.of();
    }

    private void set(String assignment, Object value) throws SQLException {
        session.execute("UPDATE rondo_commits SET " + assignment + " WHERE id = ?", value, id);
    }

    @Override
    void setState(String state) throws SQLException {
        set("state = ?", state);
    }

    @Override
    void setLatestCall(long call) throws SQLException {
        set("latest_call = ?", call);
    }

    @Override
    void setReceipts(List<String> lines) throws SQLException {
        set(postgres ? "receipts = string_to_array(?, chr(10))" : "receipts = ?", String.join("\n", lines));
    }

    @Override
    void end() throws SQLException {
        session.execute("UPDATE rondo_commits SET ended = CURRENT_TIMESTAMP, receipts = NULL WHERE id = ?", id);
    }

    /** One by one, since a search that deletes would wait for the rows of jobs that are committing. */
    @Override
    void removeOld() throws SQLException {
        String weekAgo = session.dialect() == Dialect.SQLITE
                ? "datetime('now', '-7 days')"
                : "CURRENT_TIMESTAMP - INTERVAL '7' DAY";
        for (String old : session.texts("SELECT id FROM rondo_commits WHERE ended < " + weekAgo + " LIMIT 100")) {
            session.execute("DELETE FROM rondo_commits WHERE id = ? AND ended < " + weekAgo, old);
        }
    }

    @Override
    String statementFor(String state) {
        return "UPDATE rondo_commits SET state = '" + state + "' WHERE id = '" + id + "'";
    }

    /** A text that grows with each job that commits to the database; empty before the first. */
    String progress() throws SQLException {
        List<String> latest = tableExists()
                ? server.rows("SELECT max(ended), count(*) FROM rondo_commits WHERE state = '" + PUBLISHED + "'")
                        .get(0)
                : null;
        return latest == null || latest.get(0) == null
                ? ""
                : String.format(Locale.ROOT, "%s %10s", latest.get(0), latest.get(1));
    }

    /** The id and the job of each marker whose job has not ended. */
    static List<List<String>> unended(Server server) throws SQLException {
        return server.exists(TABLE)
                ? server.rows("SELECT id, job FROM rondo_commits WHERE ended IS NULL AND state <> '" + NOTE + "'")
                : List.of();
    }
}
