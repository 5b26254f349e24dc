package io.rondo.formats.parquet;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.formats.file.BadRow;
import io.rondo.formats.file.BadRows;
import io.rondo.formats.parquet.SchemaNode.Meaning;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.ScalarType.Kind;
import io.rondo.formats.row.StoredValues;
import io.rondo.plan.bytes.Utf8;
import io.rondo.plan.format.RecordLimit;
import java.io.IOException;
import java.time.Duration;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.Type;

/**
 * Converts the raw values of a column to a Java type. {@link #value} says what comes out; the common pairs of types
 * have loops of their own that give the same.
 */
final class Conversion implements Risk {
    /** A double holds these powers of ten exactly, and whole numbers below the limit, so their quotient rounds once. */
    private static final int MAX_EXACT_SCALE = 22;

    private static final long EXACT_LIMIT = 1L << 52;

    private enum Shortcut {
        /** The raw value is the column's number. */
        SAME,
        /** It is, if it lies between {@code min} and {@code max}. */
        IN_RANGE,
        /** It is a double after dividing by {@code divisor}, if it lies between them. */
        QUOTIENT,
        WIDER_FLOAT,
        STRING,
        DATE,
        NONE
    }

    private final RecordLimit limit = RecordLimit.current();
    private final SchemaNode column;
    private final ScalarType type;
    private final String path;
    private final BadRows badRows;
    private final Shortcut shortcut;
    private final long min;
    private final long max;
    private final double divisor;

    /** Null unless the raw values can become the numbers of a compact column. */
    final Compact compact;

    /**
     * @param path names the column in messages
     * @param badRows is told of the rows whose value does not fit, which get null
     */
    Conversion(SchemaNode column, ScalarType type, String path, BadRows badRows) {
        try {
            LogicalValues.check(column);
        } catch (BadValue e) {
            throw e.in(path);
        }
        this.column = column;
        this.type = type;
        this.path = path;
        this.badRows = badRows;
        shortcut = shortcut(column, type.kind());
        max = switch (type.kind()) {
            case BYTE -> Byte.MAX_VALUE;
            case SHORT -> Short.MAX_VALUE;
            case INT -> Integer.MAX_VALUE;
            case DOUBLE -> EXACT_LIMIT - 2;
            default -> Long.MAX_VALUE;
        };
        min = column.meaning == Meaning.UNSIGNED ? 0 : -max - 1;
        divisor = column.meaning == Meaning.DECIMAL ? Math.pow(10, column.scale) : 1;
        Compact form = Compact.of(type.javaClass());
        boolean fits = form == Compact.TEXT
                ? shortcut == Shortcut.STRING
                : column.meaning == (form == Compact.DECIMAL ? Meaning.DECIMAL : Meaning.TIMESTAMP);
        compact = fits && column.julian == null ? form : null;
    }

    private static Shortcut shortcut(SchemaNode column, Kind kind) {
        Type physical = column.physical;
        boolean asStored = column.meaning == Meaning.AS_STORED;
        boolean digits = physical == Type.INT32 || physical == Type.INT64;
        boolean whole = digits && (asStored || column.meaning == Meaning.UNSIGNED);
        return switch (kind) {
            case BOOLEAN -> physical == Type.BOOLEAN ? Shortcut.SAME : Shortcut.NONE;
            case BYTE, SHORT, INT, LONG -> {
                boolean fits = asStored && (kind == Kind.LONG || kind == Kind.INT && physical == Type.INT32);
                yield !whole ? Shortcut.NONE : fits ? Shortcut.SAME : Shortcut.IN_RANGE;
            }
            case FLOAT -> physical == Type.FLOAT ? Shortcut.SAME : Shortcut.NONE;
            case DOUBLE -> {
                if (physical == Type.DOUBLE || physical == Type.FLOAT) {
                    yield physical == Type.DOUBLE ? Shortcut.SAME : Shortcut.WIDER_FLOAT;
                }
                boolean exact =
                        column.meaning == Meaning.DECIMAL && column.scale >= 0 && column.scale <= MAX_EXACT_SCALE;
                yield whole || digits && exact ? Shortcut.QUOTIENT : Shortcut.NONE;
            }
            case STRING ->
                asStored && column.holdsBytes() && physical != Type.INT96 && !column.holdsIntervals()
                        ? Shortcut.STRING
                        : Shortcut.NONE;
            case DATE -> column.meaning == Meaning.DATE && column.julian == null ? Shortcut.DATE : Shortcut.NONE;
            default -> Shortcut.NONE;
        };
    }

    @Override
    public boolean existsIn(Footer footer, Footer.RowGroup group) throws IOException {
        boolean refusesNull = !type.nullable() && column.repetition == FieldRepetitionType.OPTIONAL;
        Class<?> stored = LogicalValues.classOf(column);
        boolean takesAll = stored != null && type.takesAll(stored);
        if (takesAll && !refusesNull) {
            return false;
        }
        var chunk = ChunkStatistics.of(footer, group.chunks()[column.leaf], column);
        if (refusesNull && chunk.nulls() != 0) {
            return true;
        } else if (shortcut == Shortcut.IN_RANGE) {
            return !takesAll && !chunk.liesWithin(min, max);
        } else if (column.meaning == Meaning.TIME && type.kind() == Kind.TIME) {
            return !chunk.liesWithin(0, Duration.ofDays(1).toSeconds() * column.perSecond - 1);
        }
        return !takesAll;
    }

    ScalarType type() {
        return type;
    }

    /** Whether it pays to keep the results for a dictionary's entries. Arrays can be changed, so rows must not share them. */
    boolean isWorthSharing() {
        return type.kind() != Kind.BYTES && (shortcut == Shortcut.NONE || !Column.holdsNumbers(type.javaClass()));
    }

    /** @param raw as {@link Values} decodes it, with its {@code bytes} */
    Object value(int row, long raw, byte[] bytes) {
        if (mayHoldLongValue(bytes) && column.holdsBytes()) {
            requireShort(row, Values.length(raw));
        }
        try {
            return value(raw, bytes);
        } catch (BadValue e) {
            badRows.add(row, e);
            return null;
        } catch (RuntimeException e) {
            throw new BadRow(row, e);
        }
    }

    private boolean mayHoldLongValue(byte[] bytes) {
        return bytes != null && bytes.length > limit.bytes();
    }

    /** Fails the job, as a line that is too long does: the row is not one to set aside. */
    void requireShort(int row, long length) {
        if (length > limit.bytes()) {
            throw new BadRow(row, new BadValue(limit.exceededBy("the value")).in(path));
        }
    }

    private Object value(long raw, byte[] bytes) {
        if (shortcut == Shortcut.STRING) {
            return Utf8.decode(bytes, Values.start(raw), Values.length(raw));
        }
        try {
            return type.convert(LogicalValues.of(column, raw, bytes, type));
        } catch (BadValue e) {
            throw e.in(path);
        }
    }

    /**
     * Converts the rows from {@code from} up to {@code to}.
     *
     * @param raw the target's own numbers, if it has any
     */
    void convert(long[] raw, byte[] bytes, int[] rows, int from, int to, Column target) {
        switch (shortcut == Shortcut.STRING && mayHoldLongValue(bytes) ? Shortcut.NONE : shortcut) {
            case SAME -> {}
            case IN_RANGE -> checkRange(raw, rows, from, to, target);
            case QUOTIENT -> divide(raw, rows, from, to, target);
            case WIDER_FLOAT -> widen(raw, rows, from, to);
            case STRING -> strings(raw, bytes, rows, from, to, target.objects);
            case DATE -> dates(raw, rows, from, to, target.objects);
            case NONE -> {
                for (int i = from; i < to; i++) {
                    set(target, rows[i], raw[rows[i]], bytes);
                }
            }
        }
    }

    /**
     * Turns the raw values of the listed rows into the numbers of a {@link #compact} column. Returns false if one has no
     * such number, or may be too long.
     */
    boolean toCompact(long[] raw, byte[] bytes, int[] rows, int from, int to, long[] numbers) {
        if (from == to) {
            return true;
        } else if (column.holdsBytes() && mayHoldLongValue(bytes)) {
            return false;
        } else if (compact == Compact.TEXT
                || (compact != Compact.DECIMAL && column.perSecond == StoredValues.MICROS_PER_SECOND)) {
            System.arraycopy(raw, rows[from], numbers, rows[from], rows[to - 1] + 1 - rows[from]);
            return true;
        } else if (compact == Compact.DECIMAL && !column.holdsBytes()) {
            return Compact.decimals(raw, column.scale, rows, from, to, numbers);
        }
        boolean fit = true;
        for (int i = from; i < to; i++) {
            long number = compact == Compact.DECIMAL ? decimal(raw[rows[i]], bytes) : micros(raw[rows[i]]);
            numbers[rows[i]] = number;
            fit &= number != Compact.UNFIT;
        }
        return fit;
    }

    private long decimal(long raw, byte[] bytes) {
        return Compact.decimal(LogicalValues.digits(bytes, Values.start(raw), Values.length(raw)), column.scale);
    }

    private long micros(long ticks) {
        if (column.perSecond == StoredValues.NANOS_PER_SECOND) {
            return ticks % 1000 == 0 ? ticks / 1000 : Compact.UNFIT;
        }
        return Long.MIN_VALUE / 1000 < ticks && ticks < Long.MAX_VALUE / 1000 ? ticks * 1000 : Compact.UNFIT;
    }

    private void set(Column target, int row, long raw, byte[] bytes) {
        target.set(row, value(row, raw, bytes));
    }

    private void checkRange(long[] raw, int[] rows, int from, int to, Column target) {
        for (int i = from; i < to; i++) {
            long number = raw[rows[i]];
            if (number < min || number > max) {
                set(target, rows[i], number, null);
            }
        }
    }

    private void divide(long[] raw, int[] rows, int from, int to, Column target) {
        for (int i = from; i < to; i++) {
            long number = raw[rows[i]];
            if (number < min || number > max) {
                set(target, rows[i], number, null);
            } else {
                raw[rows[i]] = Double.doubleToRawLongBits((double) number / divisor);
            }
        }
    }

    private static void widen(long[] raw, int[] rows, int from, int to) {
        for (int i = from; i < to; i++) {
            raw[rows[i]] = Double.doubleToRawLongBits(Float.intBitsToFloat((int) raw[rows[i]]));
        }
    }

    private static void strings(long[] raw, byte[] bytes, int[] rows, int from, int to, Object[] out) {
        for (int i = from; i < to; i++) {
            long span = raw[rows[i]];
            out[rows[i]] = Utf8.decode(bytes, Values.start(span), Values.length(span));
        }
    }

    private static void dates(long[] raw, int[] rows, int from, int to, Object[] out) {
        for (int i = from; i < to; i++) {
            out[rows[i]] = LogicalValues.date((int) raw[rows[i]]);
        }
    }
}
