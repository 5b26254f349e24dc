package io.rondo.jdbc.write;

import io.rondo.jdbc.connection.Session;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A job's row in {@code rondo_commits}, or in another of the server's {@linkplain Server#markerTables tables of markers}. */
public final class TableMarker extends Marker {
    public static final String TABLE = "rondo_commits";

    static final String UNENDED = "ended IS NULL AND state <> '" + NOTE + "'";

    /**
     * @param unlessPresent what ends an insert that another transaction may have made
     * @param forUpdate what ends a query that locks its row; empty if transactions exclude each other
     * @param receipts their column as lines of text
     * @param toReceipts the column's value for a parameter with those lines
     */
    public record Syntax(String unlessPresent, String forUpdate, String receipts, String toReceipts, String weekAgo) {
        public static final String WEEK_AGO = "CURRENT_TIMESTAMP - INTERVAL '7' DAY";
    }

    private final Server server;
    private final String table;
    private final List<String> targets;
    private final Session session;
    private final Syntax syntax;
    private boolean tableSeen;

    TableMarker(Server server, String table, String id, String job, List<String> targets) {
        super(id, job);
        this.server = server;
        this.table = table;
        this.targets = targets;
        this.session = server.session;
        this.syntax = server.markerSyntax();
    }

    private boolean tableExists() throws SQLException {
        tableSeen = tableSeen || server.exists(table);
        return tableSeen;
    }

    @Override
    public void createStore() throws SQLException {
        if (!tableExists()) {
            server.createMarkerTable(targets);
        }
    }

    @Override
    public void lock() throws SQLException {
        if (get(Field.STATE) == null) {
            session.execute(
                    "INSERT INTO " + table + " (id, job, state, latest_call) VALUES (?, ?, ?, -1)"
                            + syntax.unlessPresent(),
                    id,
                    job,
                    OPEN);
        }
        if (!syntax.forUpdate().isEmpty()) {
            session.texts("SELECT id FROM " + table + " WHERE id = ?" + syntax.forUpdate(), id);
        }
    }

    @Override
    public String get(Field field) throws SQLException {
        if (!tableExists()) {
            return null;
        }
        String column =
                field == Field.RECEIPTS ? syntax.receipts() : field.name().toLowerCase(Locale.ROOT);
        List<String> values = session.texts("SELECT " + column + " FROM " + table + " WHERE id = ?", id);
        return values.isEmpty() ? null : values.get(0);
    }

    @Override
    public String lockNote() throws SQLException {
        String seen = super.lockNote();
        return server.latestRows().isEmpty()
                ? seen
                : session.texts(
                                "SELECT " + syntax.receipts() + " FROM " + table + " WHERE id = ?"
                                        + server.latestRows(),
                                id)
                        .get(0);
    }

    @Override
    public void remove() throws SQLException {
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
    public void setState(String state) throws SQLException {
        set("state = ?", state);
    }

    @Override
    public void setLatestCall(long call) throws SQLException {
        set("latest_call = ?", call);
    }

    @Override
    public void setReceipts(List<String> lines) throws SQLException {
        set("receipts = " + syntax.toReceipts(), String.join("\n", lines));
    }

    @Override
    public void end() throws SQLException {
        session.execute("UPDATE " + table + " SET ended = CURRENT_TIMESTAMP, receipts = NULL WHERE id = ?", id);
    }

    /** One by one, since a search that deletes would wait for the rows of jobs that are committing. */
    @Override
    public void removeOld() throws SQLException {
        String weekAgo = syntax.weekAgo();
        String newestEarlier = "SELECT id FROM " + table + " WHERE ended IS NOT NULL AND "
                + earlier("state", syntax.receipts()) + " ORDER BY ended DESC, id LIMIT 1";
        for (String old : session.texts("SELECT id FROM " + table + " WHERE ended < " + weekAgo
                + " AND id <> COALESCE((" + newestEarlier + "), '') LIMIT 100")) {
            session.execute("DELETE FROM " + table + " WHERE id = ? AND ended < " + weekAgo, old);
        }
    }

    @Override
    public String statementFor(String state) {
        return "UPDATE " + table + " SET state = '" + state + "' WHERE id = '" + id + "'";
    }

    /** A text that grows with each job that commits to the database; empty before the first. */
    public String progress() throws SQLException {
        List<String> latest = tableExists()
                ? server.rows("SELECT max(ended), count(*) FROM " + table + " WHERE state = '" + PUBLISHED + "'")
                        .get(0)
                : null;
        return latest == null || latest.get(0) == null
                ? ""
                : String.format(Locale.ROOT, "%s %10s", latest.get(0), latest.get(1));
    }

    /** The id and the job of each marker that meets a condition. */
    static List<List<String>> where(String condition, Server server, List<String> targets) throws SQLException {
        List<List<String>> markers = new ArrayList<>();
        for (String table : server.markerTables(targets)) {
            if (server.exists(table)) {
                markers.addAll(server.rows("SELECT id, job FROM " + table + " WHERE " + condition));
            }
        }
        return markers;
    }

    /** Throws if the user may not remove markers. */
    void requireRemovable() throws SQLException {
        server.run("DELETE FROM " + table + " WHERE 1 = 0");
    }
}
