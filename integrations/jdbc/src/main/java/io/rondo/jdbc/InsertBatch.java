package io.rondo.jdbc;

import io.rondo.engine.planned.io.ConnectorRefusal;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;

/** Rows that go as inserts of many rows each. */
final class InsertBatch implements Batch {
    private static final int FULL_BYTES = 2 << 20;
    private static final int BYTES_OF_NUMBER = 24;

    /** SQLite allows 32,766, but compiles a long statement slowly. */
    private static final int STATEMENT_PARAMETERS = 4096;

    /** MariaDB's codes for a value that it has changed, some of which even its strict mode lets pass. */
    private static final Set<Integer> CHANGED_VALUE = Set.of(1264, 1265, 1292, 1366, 1406);

    private final String staging;
    private final List<String> columns;
    private final int width;
    private final List<Object> parameters = new ArrayList<>();
    private long bytes;

    InsertBatch(String staging, List<String> columns) {
        this.staging = staging;
        this.columns = columns;
        this.width = columns.size() + 1;
    }

    @Override
    public void add(long attempt, Object[] values) {
        parameters.add(attempt);
        for (Object value : values) {
            parameters.add(value instanceof byte[] array ? array.clone() : value);
            bytes += BYTES_OF_NUMBER
                    + (value instanceof String text ? text.length() : value instanceof byte[] array ? array.length : 0);
        }
    }

    @Override
    public boolean isFull() {
        return bytes >= FULL_BYTES;
    }

    /**
     * SQLite's commits are slow, and an immediate transaction would lock the database too. In MariaDB, a stopped task's
     * open transaction would keep the table from being dropped.
     */
    @Override
    public long send(Server server, int arrived) throws SQLException {
        String table = server.staging(staging);
        List<Object> missing = parameters.subList(arrived * width, parameters.size());
        if (!(server instanceof SqliteServer)) {
            return insert(server, table, missing);
        }
        LongAdder added = new LongAdder();
        server.run("BEGIN");
        server.orRollBack(() -> {
            added.add(insert(server, table, missing));
            server.run("COMMIT");
        });
        return added.sum();
    }

    private long insert(Server server, String table, List<Object> values) throws SQLException {
        int step = Math.max(1, STATEMENT_PARAMETERS / width) * width;
        int whole = values.size() - values.size() % step;
        return insert(server, table, values.subList(0, whole), step)
                + insert(server, table, values.subList(whole, values.size()), values.size() - whole);
    }

    /** @param step the number of values in each statement */
    private long insert(Server server, String table, List<Object> values, int step) throws SQLException {
        if (values.isEmpty()) {
            return 0;
        }
        long added = 0;
        String row = "(?" + ", ?".repeat(columns.size()) + ")";
        String sql = "INSERT INTO " + table + " (rondo_attempt, " + String.join(", ", columns) + ") VALUES "
                + String.join(", ", Collections.nCopies(step / width, row));
        try (PreparedStatement insert = server.session.connection().prepareStatement(sql)) {
            for (int first = 0; first < values.size(); first += step) {
                for (int i = 0; i < step; i++) {
                    insert.setObject(i + 1, values.get(first + i));
                }
                added += insert.executeUpdate();
                for (SQLWarning each = insert.getWarnings(); each != null; each = each.getNextWarning()) {
                    if (CHANGED_VALUE.contains(each.getErrorCode())) {
                        throw new ConnectorRefusal("A row cannot be written as it is: " + each.getMessage() + ".");
                    }
                }
            }
            return added;
        } catch (SQLException e) {
            // The user knows the column, and not the staging table.
            String message = String.valueOf(e.getMessage()).replaceAll("`[^`]*`\\.`" + staging + "`\\.", "");
            throw server.unlessLasting(new SQLException(message, e.getSQLState(), e.getErrorCode(), e));
        }
    }

    @Override
    public void clear() {
        parameters.clear();
        bytes = 0;
    }
}
