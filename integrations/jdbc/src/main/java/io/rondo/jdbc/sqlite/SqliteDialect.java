package io.rondo.jdbc.sqlite;

import io.rondo.api.IllegalPlan;
import io.rondo.jdbc.connection.JdbcUrl;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.read.Reading;
import io.rondo.jdbc.write.Server;
import io.rondo.jdbc.write.Writing;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;

/** SQLite, whose database is a local file. */
public final class SqliteDialect implements Writing, Reading.Provider {
    private static final Reading READING = new SqliteReading();

    /** Flags for opening a file. The driver takes a lock of its own around each call, so SQLite needs none. */
    private static final int READ_WRITE_WITHOUT_MUTEX = 0x8002;

    private static final int CREATE = 0x4;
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

    /** The driver would prefer a property to the URL's parameter. */
    @Override
    public Map<String, String> properties(String url) {
        return url.toLowerCase(Locale.ROOT).contains("open_mode")
                ? Map.of()
                : Map.of(
                        "open_mode",
                        Integer.toString(READ_WRITE_WITHOUT_MUTEX | CREATE),
                        "jdbc.get_generated_keys",
                        "false");
    }

    @Override
    public Map<String, String> onlyIfExists() {
        return Map.of("open_mode", Integer.toString(READ_WRITE_WITHOUT_MUTEX));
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
