package io.rondo.jdbc.postgres;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.jdbc.sql.SqlType;
import io.rondo.jdbc.write.ColumnValues;
import io.rondo.jdbc.write.ExactTimes;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.Utf8;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.math.BigDecimal;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.List;

/**
 * Rows in the binary format of PostgreSQL's COPY, which the server reads in half the time of text. It takes only the
 * usual values of the usual types. All others are left to the server's parser, which also words the errors.
 */
final class BinaryCopy {
    /** The signature, no flags, and no extension. */
    static final byte[] HEADER = "PGCOPY\n\377\r\n\0\0\0\0\0\0\0\0\0".getBytes(StandardCharsets.ISO_8859_1);

    static final VarHandle SHORTS = MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);
    static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    static final int NULL_LENGTH = -1;
    private static final int NO_MORE_ROWS = -1;
    private static final int JSONB_VERSION = 1;

    static final long EPOCH_DAY = LocalDate.of(2000, 1, 1).toEpochDay();
    static final long EPOCH_SECOND = EPOCH_DAY * 24 * 60 * 60;
    private static final long MICROS_PER_SECOND = 1_000_000;

    /** The server's times reach further ahead than a long of microseconds, but not as far back. */
    private static final long FIRST_PLAIN_MICROS =
            LocalDate.of(1, 1, 1).toEpochSecond(LocalTime.MIDNIGHT, ZoneOffset.UTC) * MICROS_PER_SECOND;

    /** A numeric is a sequence of groups of four decimal digits, with the point between two groups. */
    static final int GROUP_DIGITS = 4;

    static final int GROUP_BASE = 10_000;
    static final int NEGATIVE = 0x4000;
    /** This many digits still fit a long when the last group is filled with zeros. */
    private static final int MAX_DECIMAL_DIGITS = 15;

    private enum Form {
        SMALLINT,
        INTEGER,
        BIGINT,
        REAL,
        DOUBLE,
        NUMERIC,
        BOOLEAN,
        DATE,
        TIMESTAMP,
        TEXT,
        JSONB,
        OTHER
    }

    private final SqlType[] types;
    private final Form[] forms;
    private final ByteOutput out = new ByteOutput(CopyBatch.FIRST_BYTES);

    BinaryCopy(List<SqlType> columns) {
        this.types = columns.toArray(SqlType[]::new);
        this.forms = columns.stream().map(BinaryCopy::formOf).toArray(Form[]::new);
        out.write(HEADER, 0, HEADER.length);
    }

    private static Form formOf(SqlType column) {
        // The name is in lower case, but a user's type that is called "Date" keeps its quotes.
        return switch (column.array() ? "" : column.name()) {
            case "smallint" -> Form.SMALLINT;
            case "integer" -> Form.INTEGER;
            case "bigint" -> Form.BIGINT;
            case "real" -> Form.REAL;
            case "double precision" -> Form.DOUBLE;
            case "numeric" -> Form.NUMERIC;
            case "boolean" -> Form.BOOLEAN;
            case "date" -> Form.DATE;
            case "timestamp with time zone", "timestamp without time zone" -> Form.TIMESTAMP;
            case "text", "character varying", "character", "json" -> Form.TEXT;
            case "jsonb" -> Form.JSONB;
            default -> Form.OTHER;
        };
    }

    /** Adds the row, or else nothing, and tells which. */
    boolean add(long attempt, Object[] values) {
        int start = out.position;
        writeShort(1 + values.length);
        writeLongField(attempt);
        for (int i = 0; i < values.length; i++) {
            if (!write(values[i], forms[i], types[i])) {
                out.position = start;
                return false;
            }
        }
        return true;
    }

    /** The same for a row of columns. */
    boolean add(long attempt, ColumnValues[] columns, int row) {
        int start = out.position;
        boolean added = false;
        try {
            writeShort(1 + columns.length);
            writeLongField(attempt);
            for (int i = 0; i < columns.length; i++) {
                if (!writeAsItIs(columns[i], row, forms[i], types[i])
                        && !write(columns[i].encoded(row), forms[i], types[i])) {
                    return false;
                }
            }
            added = true;
            return true;
        } finally {
            out.position = added ? out.position : start;
        }
    }

    /** Takes the values that have no object, and that {@link PostgresValues} would pass unchanged. Writes nothing for others. */
    private boolean writeAsItIs(ColumnValues values, int row, Form form, SqlType type) {
        Column column = values.column();
        if (!values.asTheyAre() || column.numbers == null || column.isNull(row)) {
            return false;
        }
        long number = column.numbers[row];
        if (column.compact == null) {
            return writePrimitive(number, values.type(), form);
        }
        return switch (column.compact) {
            case TEXT ->
                form == Form.TEXT && writeUtf8(column.packed.bytes, column.start(row), column.length(row), type);
            case DECIMAL ->
                form == Form.NUMERIC
                        && Compact.scale(number) <= type.scale()
                        && writeDecimal(Compact.unscaled(number), Compact.scale(number), type);
            case INSTANT, DATE_TIME -> form == Form.TIMESTAMP && writeMicros(number, type);
        };
    }

    private boolean writePrimitive(long bits, Class<?> type, Form form) {
        if (type == Long.class || type == Integer.class || type == Short.class) {
            return writeWhole(bits, form);
        } else if (type == Double.class && form == Form.DOUBLE) {
            writeLongField(bits);
        } else if (type == Boolean.class && form == Form.BOOLEAN) {
            writeInt(1);
            out.writeByte((int) bits);
        } else {
            return false;
        }
        return true;
    }

    private boolean writeUtf8(byte[] bytes, int start, int length, SqlType type) {
        int end = start + length;
        int at = start;
        while (at < end && bytes[at] != 0) {
            at++;
        }
        if (at < end || (type.size() >= 0 && length > type.size()) || !Utf8.isValid(bytes, start, end)) {
            return false;
        }
        writeInt(length);
        out.write(bytes, start, length);
        return true;
    }

    private boolean writeMicros(long micros, SqlType type) {
        boolean fits = (type.size() < 0 || type.size() >= ExactTimes.MICRO_DIGITS || micros % MICROS_PER_SECOND == 0)
                && micros >= FIRST_PLAIN_MICROS;
        if (fits) {
            writeLongField(micros - EPOCH_SECOND * MICROS_PER_SECOND);
        }
        return fits;
    }

    private boolean write(Object value, Form form, SqlType type) {
        if (value == null) {
            writeInt(NULL_LENGTH);
            return form != Form.OTHER; // the server refuses a type without a binary form even for nulls
        } else if (value instanceof Long number) {
            return writeWhole(number, form);
        } else if (value instanceof Integer number) {
            return writeWhole(number, form);
        } else if (value instanceof String text) {
            return writeText(text, form);
        } else if (form == Form.NUMERIC && value instanceof BigDecimal number) {
            return number.precision() <= MAX_DECIMAL_DIGITS
                    && number.scale() >= 0
                    && number.scale() <= MAX_DECIMAL_DIGITS
                    && writeDecimal(number.scaleByPowerOfTen(number.scale()).longValue(), number.scale(), type);
        } else if (form == Form.DATE && value instanceof LocalDate date) {
            writeIntField((int) (date.toEpochDay() - EPOCH_DAY));
        } else if (form == Form.TIMESTAMP && value instanceof LocalDateTime time) {
            writeLongField((time.toEpochSecond(ZoneOffset.UTC) - EPOCH_SECOND) * MICROS_PER_SECOND
                    + time.get(ChronoField.MICRO_OF_SECOND));
        } else if (form == Form.DOUBLE && value instanceof Double number) {
            writeLongField(Double.doubleToLongBits(number));
        } else if (form == Form.REAL && value instanceof Float number) {
            writeIntField(Float.floatToIntBits(number));
        } else {
            return false;
        }
        return true;
    }

    private boolean writeWhole(long number, Form form) {
        if (form == Form.BIGINT) {
            writeLongField(number);
        } else if (form == Form.INTEGER && number == (int) number) {
            writeIntField((int) number);
        } else if (form == Form.SMALLINT && number == (short) number) {
            writeInt(Short.BYTES);
            writeShort((int) number);
        } else {
            return false;
        }
        return true;
    }

    private boolean writeText(String text, Form form) {
        writeInt(0);
        int start = out.position;
        if (form == Form.TEXT) {
            Utf8.encode(text, out);
        } else if (form == Form.JSONB) {
            out.writeByte(JSONB_VERSION);
            Utf8.encode(text, out);
        } else if (form == Form.BOOLEAN && (text.equals("true") || text.equals("false"))) {
            out.writeByte(text.equals("true") ? 1 : 0);
        } else {
            return false;
        }
        INTS.set(out.bytes, start - Integer.BYTES, out.position - start);
        return true;
    }

    private boolean writeDecimal(long unscaled, int scale, SqlType type) {
        long digits = Math.abs(unscaled);
        int precision = 1;
        for (long limit = 10; digits >= limit; limit *= 10) {
            precision++;
        }
        boolean overflows = type.size() >= 0 && precision - scale > type.size() - type.scale();
        if (scale > MAX_DECIMAL_DIGITS || precision > MAX_DECIMAL_DIGITS || overflows) {
            return false;
        }
        int fractionDigits = scale;
        for (; fractionDigits % GROUP_DIGITS != 0; fractionDigits++) {
            digits *= 10;
        }
        int groups = 0;
        for (long rest = digits; rest != 0; rest /= GROUP_BASE) {
            groups++;
        }
        writeInt((4 + groups) * Short.BYTES);
        writeShort(groups);
        writeShort(groups - fractionDigits / GROUP_DIGITS - 1); // the power of the base that the first group counts
        writeShort(unscaled < 0 ? NEGATIVE : 0);
        writeShort(scale);
        out.ensure(groups * Short.BYTES);
        for (int group = groups - 1; group >= 0; group--, digits /= GROUP_BASE) {
            SHORTS.set(out.bytes, out.position + group * Short.BYTES, (short) (digits % GROUP_BASE));
        }
        out.position += groups * Short.BYTES;
        return true;
    }

    private void writeLongField(long value) {
        writeInt(Long.BYTES);
        out.ensure(Long.BYTES);
        LONGS.set(out.bytes, out.position, value);
        out.position += Long.BYTES;
    }

    private void writeIntField(int value) {
        writeInt(Integer.BYTES);
        writeInt(value);
    }

    private void writeInt(int value) {
        out.ensure(Integer.BYTES);
        INTS.set(out.bytes, out.position, value);
        out.position += Integer.BYTES;
    }

    private void writeShort(int value) {
        out.ensure(Short.BYTES);
        SHORTS.set(out.bytes, out.position, (short) value);
        out.position += Short.BYTES;
    }

    /** The bytes of the rows. */
    int size() {
        return out.position - HEADER.length;
    }

    /** The whole input of a COPY. It is valid until the next change. */
    ByteOutput finished() {
        writeShort(NO_MORE_ROWS);
        ByteOutput whole = new ByteOutput(out.bytes, out.position, out.position);
        out.position -= Short.BYTES;
        return whole;
    }

    void clear() {
        out.position = HEADER.length;
    }
}
