package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/**
 * Cuts a table into ranges of its key by counting rows, since ranges of equal width would be skewed by any gap in the
 * keys.
 */
record TableSource<R>(Database database, Table<R> table, String key) implements Source<Long, R, TableSource.Keys> {
    /** The assumed size of a row. */
    private static final long ROW_BYTES = 100;

    private static final long MAX_SPLITS = 100_000;

    /** The keys from {@code first} to {@code last}, both included. */
    record Keys(long first, long last, long rows) implements Split {
        @Override
        public long length() {
            return rows * ROW_BYTES;
        }
    }

    @Override
    public Class<Long> keyType() {
        return Long.class;
    }

    @Override
    public Class<R> valueType() {
        return table.type().javaClass();
    }

    @Override
    public String name() {
        return table.name() + " of " + database.url();
    }

    @Override
    public List<Keys> splits(long length) throws Exception {
        try (Session session = database.connectToRead()) {
            table.columns(session); // refuses a record that does not fit before the job exists
            long rows = session.query(this::count, "SELECT COUNT(*), COUNT(DISTINCT " + key + ") FROM " + table.name())
                    .get(0);
            long splits = Math.min(MAX_SPLITS, Math.max(0, rows * ROW_BYTES - 1) / length + 1);
            return session.query(
                    row -> new Keys(whole(row.getObject(1)), whole(row.getObject(2)), row.getLong(3)),
                    "SELECT MIN(k), MAX(k), COUNT(*) FROM (SELECT " + key + " AS k, NTILE(" + splits
                            + ") OVER (ORDER BY " + key + ") AS tile FROM " + table.name()
                            + ") tiles GROUP BY tile ORDER BY tile");
        }
    }

    /** Rows without a key would be in no range, and rows with equal keys in no fixed order. */
    private long count(ResultSet counts) throws SQLException {
        if (counts.getLong(1) != counts.getLong(2)) {
            throw new IllegalPlan("The key " + key + " has " + counts.getLong(2) + " different values in "
                    + counts.getLong(1) + " rows. Name a column that is unique and never null.");
        }
        return counts.getLong(1);
    }

    long whole(Object value) {
        if (value instanceof Long || value instanceof Integer || value instanceof Short) {
            return ((Number) value).longValue();
        }
        if (value instanceof Number number && number.toString().equals(Long.toString(number.longValue()))) {
            return number.longValue();
        }
        throw new IllegalPlan("The key " + key + " has the value " + value + ". Name a column of whole numbers.");
    }

    @Override
    public RecordReader<Long, R> open(Keys split) throws Exception {
        Session session = database.connectToRead();
        return session.handTo(() -> new TableReader<>(session, this, split));
    }
}
