package io.rondo.jdbc.write;

import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.recorded.Advice;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** Rows that go as inserts of many rows each. */
public final class InsertBatch implements Batch {
    private static final int FULL_BYTES = 2 << 20;
    private static final int BYTES_OF_NUMBER = 24;

    private final String staging;
    private final List<String> columns;
    private final int width;
    private final int statementValues;
    private final List<Object> parameters = new ArrayList<>();
    private long bytes;

    /** That of all rows, which the statement has as a literal. */
    private long attempt;

    /** @param statementValues about how many values a statement has */
    public InsertBatch(String staging, List<String> columns, int statementValues) {
        this.statementValues = statementValues;
        this.staging = staging;
        this.columns = columns;
        this.width = columns.size();
    }

    @Override
    public void add(long attempt, Object[] values) {
        this.attempt = attempt;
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

    @Override
    public long send(Server server, int arrived) throws SQLException {
        List<Object> missing = parameters.subList(arrived * width, parameters.size());
        LongAdder added = new LongAdder();
        server.insertStaged(() -> added.add(insert(server, server.staging(staging), missing)));
        return added.sum();
    }

    private long insert(Server server, String table, List<Object> values) throws SQLException {
        int step = Math.max(1, statementValues / width) * width;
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
        String row = "(" + attempt + ", ?".repeat(columns.size()) + ")";
        String sql = "INSERT INTO " + table + " (rondo_attempt, " + String.join(", ", columns) + ") VALUES "
                + String.join(", ", Collections.nCopies(step / width, row));
        try (PreparedStatement insert = server.session.connection().prepareStatement(sql)) {
            for (int first = 0; first < values.size(); first += step) {
                for (int i = 0; i < step; i++) {
                    insert.setObject(i + 1, values.get(first + i));
                }
                added += insert.executeUpdate();
                for (SQLWarning each = insert.getWarnings(); each != null; each = each.getNextWarning()) {
                    if (server.hasChangedValue(each)) {
                        throw Advice.ON_TYPES.on(
                                new ConnectorRefusal("A row cannot be written as it is: " + each.getMessage() + "."));
                    }
                }
            }
            return added;
        } catch (SQLException e) {
            String message = server.withoutStaging(String.valueOf(e.getMessage()), staging);
            throw server.unlessLasting(new SQLException(message, e.getSQLState(), e.getErrorCode(), e));
        }
    }

    @Override
    public void clear() {
        parameters.clear();
        bytes = 0;
    }
}
