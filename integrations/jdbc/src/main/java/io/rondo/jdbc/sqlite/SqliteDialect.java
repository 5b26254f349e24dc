package io.rondo.jdbc.sqlite;

import io.rondo.api.IllegalPlan;
import io.rondo.jdbc.connection.JdbcUrl;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.read.Reading;
import io.rondo.jdbc.write.Server;
import io.rondo.jdbc.write.Writing;
import java.sql.SQLException;
import java.util.Map;

/** SQLite, whose database is a local file. */
public final class SqliteDialect implements Writing, Reading.Provider {
    private static final Reading READING = new SqliteReading();
    private static final Map<String, String> READ_WRITE = Map.of("open_mode", "2");
    private static final int CANNOT_OPEN = 14;

    @Override
    public String name() {
        return "SQLITE";
    }

    @Override
    public Reading reading() {
        return READING;
    }

    @Override
    public void check(String url) {
        if (JdbcUrl.OWN_SCHEMA.matcher(url).find()) {
            throw new IllegalPlan(
                    "SQLite has no schemas, and stages rows in a file of their own. Leave rondoSchema out of the URL.");
        }
    }

    @Override
    public void checkSchema(String schema) {
        throw new IllegalPlan("SQLite has no schemas. Leave out " + schema + ".");
    }

    @Override
    public Map<String, String> onlyIfExists() {
        return READ_WRITE;
    }

    @Override
    public boolean isMissing(SQLException e) {
        return e.getErrorCode() == CANNOT_OPEN;
    }

    /** Its errors have no state. */
    @Override
    public boolean isBusy(SQLException e) {
        return e.getSQLState() == null && String.valueOf(e.getMessage()).contains("[SQLITE_BUSY");
    }

    @Override
    public boolean isAborted(SQLException e) {
        return false;
    }

    /** A commit waits for all readers. */
    @Override
    public boolean blocksOthers(Session session) {
        return true;
    }

    @Override
    public Server open(Session session, JdbcUrl url, String job, String name) throws SQLException {
        return new SqliteServer(session, url, job);
    }

    @Override
    public boolean isFile() {
        return true;
    }

    @Override
    public String homeQuery() {
        return "SELECT file FROM pragma_database_list WHERE name = 'main'";
    }
}
