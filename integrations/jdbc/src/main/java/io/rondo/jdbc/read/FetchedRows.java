package io.rondo.jdbc.read;

import io.rondo.jdbc.connection.Session;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** A query whose raw values come through a result set. */
record FetchedRows(Clause sql, List<SourceColumn> columns) implements RowStream.Query {
    private static final int FIRST_FETCH_ROWS = 8;
    private static final int MAX_FETCH_ROWS = 1_000;
    private static final int FETCH_BYTES = 4 << 20;

    @Override
    public int width() {
        return columns.size();
    }

    @Override
    public long hash(long before, Object[] row) {
        return RowHash.of(before, row, 0, row.length);
    }

    @Override
    public RowStream.Cursor open(Session session) throws SQLException {
        return new Fetching(session);
    }

    private final class Fetching implements RowStream.Cursor {
        private final Session session;
        private final ResultSet rows;
        private boolean ended;
        private int fetchRows = FIRST_FETCH_ROWS;
        private int fetchedRows;
        private long widestRow;

        Fetching(Session session) throws SQLException {
            this.session = session;
            this.rows = sql.open(session, fetchRows);
        }

        @Override
        public boolean next(Object[] row) throws SQLException {
            ended = !rows.next();
            if (ended) {
                return false;
            }
            long bytes = 1;
            for (int i = 0; i < row.length; i++) {
                row[i] = columns.get(i).fetch(rows, i + 1);
                bytes += row[i] instanceof String text ? text.length() : row[i] instanceof byte[] all ? all.length : 0;
            }
            widestRow = Math.max(widestRow, bytes);
            if (++fetchedRows == fetchRows) {
                resizeFetch();
            }
            return true;
        }

        /** Drivers fetch by rows, so the number follows the size of the rows that have come. */
        private void resizeFetch() throws SQLException {
            fetchRows = (int) Math.max(1, Math.min(FETCH_BYTES / widestRow, Math.min(MAX_FETCH_ROWS, 4 * fetchRows)));
            fetchedRows = 0;
            widestRow = widestRow / 2;
            if (Reading.of(session.dialect()).fetchesSeveralRows() && rows.getFetchSize() > 0) {
                rows.setFetchSize(fetchRows);
            }
        }

        @Override
        public void close() throws SQLException {
            if (!ended && !session.lent() && Reading.of(session.dialect()).drainsQueries()) {
                session.connection().abort(Runnable::run);
            } else {
                rows.close();
            }
        }
    }
}
