package io.rondo.jdbc.postgres;

import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.read.RowHash;
import io.rondo.jdbc.read.RowStream;
import io.rondo.jdbc.read.SourceColumn;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * A query whose rows come through PostgreSQL's binary COPY. Each has one raw value: the bytes of its tuple.
 *
 * @param columns those that it selects
 */
record CopiedRows(String sql, List<SourceColumn> columns) implements RowStream.Query {
    @Override
    public int width() {
        return 1;
    }

    @Override
    public long hash(long before, Object[] row) {
        var checksum = new CRC32C();
        checksum.update((byte[]) row[0]);
        return RowHash.mixed(before, checksum.getValue());
    }

    @Override
    public RowStream.Cursor open(Session session) throws SQLException {
        return new Copying(session.connection(), "COPY (" + sql + ") TO STDOUT (FORMAT binary)");
    }

    private static final class Copying implements RowStream.Cursor {
        private final Connection connection;
        private final Object copy;
        private final Method read;
        private boolean begun;
        private boolean ended;

        Copying(Connection connection, String statement) throws SQLException {
            this.connection = connection;
            try {
                Object copier = CopyBatch.copier(connection);
                copy = copier.getClass().getMethod("copyOut", String.class).invoke(copier, statement);
                read = copy.getClass().getMethod("readFromCopy");
                read.trySetAccessible(); // saves a check for each row
            } catch (ReflectiveOperationException e) {
                throw failure(e);
            }
        }

        /** Each message is one tuple, or the trailer. The first has the header before that. */
        @Override
        public boolean next(Object[] row) throws SQLException {
            try {
                for (byte[] message; (message = (byte[]) read.invoke(copy)) != null; ) {
                    byte[] tuple =
                            begun ? message : Arrays.copyOfRange(message, BinaryCopy.HEADER.length, message.length);
                    begun = true;
                    if (tuple.length > Short.BYTES) {
                        row[0] = tuple;
                        return true;
                    }
                }
            } catch (ReflectiveOperationException e) {
                throw failure(e);
            }
            ended = true;
            return false;
        }

        private SQLException failure(ReflectiveOperationException e) throws SQLException {
            close();
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            return e.getCause() instanceof SQLException cause
                    ? cause
                    : new SQLException("The driver's COPY has failed.", e);
        }

        @Override
        public void close() throws SQLException {
            if (!ended) {
                connection.abort(Runnable::run); // its next statement would wait for the COPY for ever
            }
        }
    }
}
