package io.rondo.jdbc.postgres;

import io.rondo.formats.file.ValueText;
import io.rondo.jdbc.write.Batch;
import io.rondo.jdbc.write.ColumnValues;
import io.rondo.jdbc.write.Server;
import io.rondo.jdbc.write.StagingTable;
import io.rondo.plan.bytes.ByteOutput;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/**
 * Rows for PostgreSQL's COPY. They are in the {@linkplain BinaryCopy binary format} up to the first row that needs text,
 * and in the text format from there on, so their order is kept.
 */
final class CopyBatch implements Batch {
    private static final int FULL_BYTES = 2 << 20;
    static final int FIRST_BYTES = 1 << 12;

    private final String statement;
    private final BinaryCopy binary;
    private final ByteOutput text = new ByteOutput(FIRST_BYTES);

    CopyBatch(String staging, List<StagingTable.Column> columns) {
        this.statement = "COPY " + staging + " (rondo_attempt, " + String.join(", ", StagingTable.names(columns))
                + ") FROM STDIN";
        this.binary =
                new BinaryCopy(columns.stream().map(StagingTable.Column::type).toList());
    }

    @Override
    public void add(long attempt, Object[] values) {
        if (text.position > 0 || !binary.add(attempt, values)) {
            addText(attempt, values);
        }
    }

    @Override
    public boolean add(long attempt, ColumnValues[] columns, int row) {
        return text.position == 0 && binary.add(attempt, columns, row);
    }

    private void addText(long attempt, Object[] values) {
        ValueText.writeLong(attempt, text);
        for (Object value : values) {
            text.writeByte('\t');
            if (value == null) {
                text.writeByte('\\');
                text.writeByte('N');
            } else if (value instanceof Long number) {
                ValueText.writeLong(number, text);
            } else if (value instanceof Integer number) {
                ValueText.writeLong(number, text);
            } else if (value instanceof Double number) {
                ValueText.writeDouble(number, text);
            } else {
                int start = text.position;
                ValueText.write(value, text);
                escapeFrom(start);
            }
        }
        text.writeByte('\n');
    }

    private void escapeFrom(int start) {
        int first = start;
        while (first < text.position && escape(text.bytes[first]) == 0) {
            first++;
        }
        if (first < text.position) {
            byte[] rest = Arrays.copyOfRange(text.bytes, first, text.position);
            text.position = first;
            for (byte each : rest) {
                if (escape(each) != 0) {
                    text.writeByte('\\');
                }
                text.writeByte(escape(each) != 0 ? escape(each) : each);
            }
        }
    }

    /** What stands for a byte after a backslash, or 0 if it stands for itself. */
    private static int escape(byte each) {
        return switch (each) {
            case '\\' -> '\\';
            case '\t' -> 't';
            case '\n' -> 'n';
            case '\r' -> 'r';
            default -> 0;
        };
    }

    @Override
    public boolean isFull() {
        return binary.size() + text.position >= FULL_BYTES;
    }

    @Override
    public long send(Server server, int arrived) throws SQLException {
        LongAdder added = new LongAdder();
        if (arrived == 0) {
            server.transaction(() -> {
                if (binary.size() > 0) {
                    added.add(copy(server, statement + " (FORMAT binary)", binary.finished()));
                }
                if (text.position > 0) {
                    added.add(copy(server, statement, text));
                }
            });
        }
        return added.sum();
    }

    /** JDBC has no COPY, and the driver's classes are the job's. */
    static Object copier(Connection connection) throws ReflectiveOperationException, SQLException {
        Class<?> type = Class.forName(
                "org.postgresql.PGConnection", true, connection.getClass().getClassLoader());
        return type.getMethod("getCopyAPI").invoke(connection.unwrap(type));
    }

    private static long copy(Server server, String statement, ByteOutput rows) throws SQLException {

        try {
            Object copier = copier(server.session.connection());
            return (Long) copier.getClass()
                    .getMethod("copyIn", String.class, InputStream.class)
                    .invoke(copier, statement, new ByteArrayInputStream(rows.bytes, 0, rows.position));
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof SQLException cause
                    ? server.unlessLasting(cause)
                    : new SQLException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new SQLException("The job's driver has no COPY. Use PostgreSQL's own.", e);
        }
    }

    @Override
    public void clear() {
        binary.clear();
        text.position = 0;
    }
}
