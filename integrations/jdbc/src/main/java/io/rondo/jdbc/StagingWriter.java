package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Attempt;
import io.rondo.api.io.SinkWriter;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.StoredValues;
import java.io.IOException;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;

/**
 * Inserts an attempt's rows into a staging table. Each batch is committed, so no transaction lasts as long as a task.
 */
final class StagingWriter<R> implements SinkWriter<Object, R> {
    private static final int BATCH_ROWS = 1024;
    private static final int BATCH_BYTES = 4 << 20;

    private final Session session;
    private final StagingTable staging;
    private final RowType<?> type;
    private final List<Table.Column> columns;
    private final PreparedStatement insert;
    private final long attempt;
    private long rows;
    private long bytes;

    StagingWriter(Session session, StagingTable staging, Attempt attempt) throws SQLException {
        session.beginWriting(staging.name());
        this.session = session;
        this.staging = staging;
        this.type = staging.target().type();
        this.columns = staging.target().columns(session);
        this.insert = session.connection().prepareStatement(staging.insertStatement(columns));
        this.attempt = (long) attempt.task() << Integer.SIZE | attempt.number();
    }

    @Override
    public void write(Object key, R value) throws SQLException {
        if (!type.javaClass().isInstance(value)) {
            throw new IllegalPlan("A row must be " + type + ", and this one is "
                    + (value == null ? "null" : "a " + value.getClass().getName()) + ".");
        }
        insert.setLong(1, attempt);
        for (int i = 0; i < columns.size(); i++) {
            try {
                bind(i + 2, type.get(value, columns.get(i).field()));
            } catch (BadValue e) {
                throw new IllegalPlan(
                        "A row cannot be written: "
                                + e.in(columns.get(i).quoted()).getMessage() + ".",
                        e);
            }
        }
        insert.addBatch();
        if (++rows % BATCH_ROWS == 0 || bytes > BATCH_BYTES) {
            flush();
        }
    }

    /** Values go as text without a type, which PostgreSQL reads as the column's: so a String fits an enum or JSON. */
    private void bind(int index, Object value) throws SQLException {
        if (value == null) {
            insert.setNull(index, Types.OTHER);
        } else if (value instanceof byte[] array) {
            insert.setBytes(index, array.clone());
            bytes += array.length;
        } else {
            String text = ScalarType.format(value);
            bytes += StoredValues.utf8(text).length; // refuses text that the driver would change
            insert.setObject(index, text, Types.OTHER);
        }
    }

    private void flush() throws SQLException {
        try {
            insert.executeBatch();
            bytes = 0;
        } catch (SQLException e) {
            throw Session.unlessLasting(e);
        }
    }

    @Override
    public String prepare() throws SQLException {
        flush();
        return new StagingTable.Receipt(staging.name(), attempt, rows).text();
    }

    @Override
    public void close() throws IOException {
        session.close();
    }
}
