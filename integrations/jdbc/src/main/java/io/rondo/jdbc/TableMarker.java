package io.rondo.jdbc;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A job's row in {@code rondo_commits}, or in another of the server's {@linkplain Server#markerTables tables of markers}. */
final class TableMarker extends Marker {
    static final String TABLE = "rondo_commits";

    private final Server server;
    private final String table;
    private final List<String> targets;
    private final Session session;
    private final boolean postgres;
    private boolean tableSeen;

    TableMarker(Server server, String table, String id, String job, List<String> targets) {
        super(id, job);
        this.server = server;
        this.table = table;
        this.targets = targets;
        this.session = server.session;
        this.postgres = session.dialect() == Dialect.POSTGRES;
    }

    private boolean tableExists() throws SQLException {
        tableSeen = tableSeen || server.exists(table);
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
                    "INSERT INTO " + table + " (id, job, state, latest_call) VALUES (?, ?, ?, -1)"
                            + (session.dialect() == Dialect.MARIADB
                                    ? " ON DUPLICATE KEY UPDATE id = id"
                                    : postgres ? " ON CONFLICT DO NOTHING" : ""),
                    id,
                    job,
                    OPEN);
        }
        if (session.dialect() != Dialect.SQLITE) { // whose transactions exclude each other
            session.texts("SELECT id FROM " + table + " WHERE id = ? FOR UPDATE", id);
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
        List<String> values = session.texts("SELECT " + column + " FROM " + table + " WHERE id = ?", id);
        return values.isEmpty() ? null : values.get(0);
    }

    @Override
    String lockNote() throws SQLException {
        String seen = super.lockNote();
        return session.dialect() == Dialect.MARIADB
                ? session.texts("SELECT receipts FROM " + table + " WHERE id = ? FOR UPDATE", id)
                        .get(0)
                : seen;
    }

    @Override
    void remove() throws SQLException {
        if (tableExists()) {
            session.execute("DELETE FROM " + table + " WHERE id = ?", id);
        }
    }

    /** The jobs of all markers in tables that begin with a text without wildcards. */
    static List<String> jobs(Server server, List<String> targets, String prefix) throws SQLException {
        List<String> jobs = new ArrayList<>();
        for (String table : server.markerTables(targets)) {
            if (server.exists(table)) {
                jobs.addAll(server.session.texts("SELECT job FROM " + table + " WHERE job LIKE ?", prefix + "%"));
            }
        }
        return jobs;
    }

    private void set(String assignment, Object value) throws SQLException {
        session.execute("UPDATE " + table + " SET " + assignment + " WHERE id = ?", value, id);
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
        session.execute("UPDATE " + table + " SET ended = CURRENT_TIMESTAMP, receipts = NULL WHERE id = ?", id);
    }

    /** One by one, since a search that deletes would wait for the rows of jobs that are committing. */
    @Override
    void removeOld() throws SQLException {
        String weekAgo = session.dialect() == Dialect.SQLITE
                ? "datetime('now', '-7 days')"
                : "CURRENT_TIMESTAMP - INTERVAL '7' DAY";
        for (String old : session.texts("SELECT id FROM " + table + " WHERE ended < " + weekAgo + " LIMIT 100")) {
            session.execute("DELETE FROM " + table + " WHERE id = ? AND ended < " + weekAgo, old);
        }
    }

    @Override
    String statementFor(String state) {
        return "UPDATE " + table + " SET state = '" + state + "' WHERE id = '" + id + "'";
    }

    /** A text that grows with each job that commits to the database; empty before the first. */
    String progress() throws SQLException {
        List<String> latest = tableExists()
                ? server.rows("SELECT max(ended), count(*) FROM " + table + " WHERE state = '" + PUBLISHED + "'")
                        .get(0)
                : null;
        return latest == null || latest.get(0) == null
                ? ""
                : String.format(Locale.ROOT, "%s %10s", latest.get(0), latest.get(1));
    }

    /** The id and the job of each marker whose job has not ended. */
    static List<List<String>> unended(Server server, List<String> targets) throws SQLException {
        List<List<String>> markers = new ArrayList<>();
        for (String table : server.markerTables(targets)) {
            if (server.exists(table)) {
                markers.addAll(server.rows(
                        "SELECT id, job FROM " + table + " WHERE ended IS NULL AND state <> '" + NOTE + "'"));
            }
        }
        return markers;
    }

    /** Throws if the user may not remove markers. */
    void requireRemovable() throws SQLException {
        server.run("DELETE FROM " + table + " WHERE 1 = 0");
    }
}
