package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.RecordReader;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ScalarType;
import java.io.IOException;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.List;

/** Streams the rows of a range of keys, in the order of the keys. */
final class TableReader<R> implements RecordReader<Long, R> {
    private static final int FETCHED_ROWS = 1000;

    private final Session session;
    private final TableSource<R> source;
    private final Table<R> table;
    private final List<Table.Column> columns;
    private final ResultSet rows;
    private final Object[] values;
    private final long expected;
    private long read;
    private long key;
    private R value;

    TableReader(Session session, TableSource<R> source, TableSource.Keys split) throws SQLException {
        this.session = session;
        this.source = source;
        this.table = source.table();
        this.columns = table.columns(session);
        this.values = new Object[table.scalars().size()];
        this.expected = split.rows();
        session.connection().setAutoCommit(false); // outside a transaction PostgreSQL's driver fetches all rows at once
        PreparedStatement select = session.connection()
                .prepareStatement("SELECT " + source.key() + ", " + Table.Column.list(columns) + " FROM " + table.name()
                        + " WHERE " + source.key() + " BETWEEN ? AND ? ORDER BY 1");
        select.setLong(1, split.first());
        select.setLong(2, split.last());
        select.setFetchSize(FETCHED_ROWS);
        this.rows = select.executeQuery();
    }

    @Override
    public boolean next() throws SQLException {
        if (!rows.next()) {
            session.connection().commit();
            return false;
        }
        read++;
        key = source.whole(rows.getObject(1));
        try {
            for (int i = 0; i < columns.size(); i++) {
                Table.Column column = columns.get(i);
                values[column.field()] = converted(column, column.read(rows, i + 2));
            }
            value = table.type().create(values);
        } catch (BadValue e) {
            throw new IllegalPlan("The row with the key " + key + " cannot be read: " + e.getMessage() + ".", e);
        }
        return true;
    }

    private Object converted(Table.Column column, Object stored) {
        ScalarType type = table.scalars().get(column.field());
        try {
            return type.convert(
                    stored instanceof OffsetDateTime time && type.kind() != ScalarType.Kind.FORMATTED
                            ? time.toInstant()
                            : stored);
        } catch (BadValue e) {
            throw e.in(column.quoted());
        }
    }

    @Override
    public Long key() {
        return key;
    }

    @Override
    public R value() {
        return value;
    }

    @Override
    public double fraction() {
        return Math.min(1, (double) read / expected);
    }

    @Override
    public void close() throws IOException {
        session.close();
    }
}
