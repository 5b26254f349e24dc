package io.rondo.formats.parquet;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.formats.file.JulianTimes;
import io.rondo.formats.parquet.SchemaNode.Meaning;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.StoredValues;
import io.rondo.plan.bytes.ByteScan;
import io.rondo.plan.bytes.Utf8;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.Type;

/** The conditions on one column. A row group is read whenever its statistics leave a doubt. */
final class ColumnFilters {
    private static final int LESS = 1;
    private static final int EQUAL = 2;
    private static final int GREATER = 4;

    private ColumnFilters() {}

    static RowFilter nullness(RowType<?> row, String column, boolean wantsNull) {
        int field = field(row, column);
        return RowFilter.of(
                field, (columns, rows, count) -> keepNulls(columns[field], wantsNull, rows, count), chunks -> {
                    ChunkStatistics chunk = chunks[field];
                    return chunk == null
                            || chunk.nulls() != (wantsNull ? 0 : chunk.values())
                            || (wantsNull && mayBecomeNull(chunk.column(), row.classOf(field)));
                });
    }

    /** The text NA is a null number, and NaN a null of any type that has no such value. */
    private static boolean mayBecomeNull(SchemaNode column, Class<?> wanted) {
        boolean floats = column.physical == Type.FLOAT || column.physical == Type.DOUBLE;
        return wanted != String.class
                && (column.holdsBytes() || (floats && wanted != Double.class && wanted != Float.class));
    }

    private static int keepNulls(Column column, boolean wantsNull, int[] rows, int count) {
        if (column.numbers != null && column.nulls == null) {
            return wantsNull ? 0 : count;
        }
        int kept = 0;
        for (int i = 0; i < count; i++) {
            int row = rows[i];
            rows[kept] = row;
            kept += column.isNull(row) == wantsNull ? 1 : 0;
        }
        return kept;
    }

    /** Whole numbers and doubles are compared without their boxes. */
    private static RowFilter.Rows bySign(int field, ScalarType type, Object bound, IntPredicate signs) {
        int wanted = (signs.test(-1) ? LESS : 0) | (signs.test(0) ? EQUAL : 0) | (signs.test(1) ? GREATER : 0);
        if (bound instanceof Long || bound instanceof Integer) {
            long whole = ((Number) bound).longValue();
            return (columns, rows, count) -> keepWholes(
                    columns[field].numbers, whole, wanted, rows, keepNulls(columns[field], false, rows, count));
        } else if (bound instanceof Double real && type.kind() == ScalarType.Kind.DOUBLE) {
            return (columns, rows, count) -> keepDoubles(
                    columns[field].numbers, real, wanted, rows, keepNulls(columns[field], false, rows, count));
        }
        return byKey(field, type, key -> bound != null && signs.test(compare(key, bound)));
    }

    private static int keepWholes(long[] numbers, long bound, int wanted, int[] rows, int count) {
        int kept = 0;
        for (int i = 0; i < count; i++) {
            int row = rows[i];
            long value = numbers[row];
            rows[kept] = row;
            kept += (wanted & (value < bound ? LESS : value > bound ? GREATER : EQUAL)) != 0 ? 1 : 0;
        }
        return kept;
    }

    private static int keepDoubles(long[] numbers, double bound, int wanted, int[] rows, int count) {
        int kept = 0;
        for (int i = 0; i < count; i++) {
            int row = rows[i];
            double value = Double.longBitsToDouble(numbers[row]);
            rows[kept] = row;
            kept += (wanted & (value < bound ? LESS : value > bound ? GREATER : value == bound ? EQUAL : 0)) != 0
                    ? 1
                    : 0;
        }
        return kept;
    }

    /** Keeps the rows whose value has a sort key that passes a test. */
    private static RowFilter.Rows byKey(int field, ScalarType type, Predicate<Object> test) {
        return (columns, rows, count) -> {
            int kept = 0;
            for (int i = 0; i < count; i++) {
                Object key = sortKey(columns[field].get(rows[i], type.javaClass()));
                if (key != null && test.test(key)) {
                    rows[kept++] = rows[i];
                }
            }
            return kept;
        };
    }

    /**
     * @param signs the results of comparing a row's value with {@code value}, of -1, 0 and 1, that meet the condition
     */
    static RowFilter comparison(RowType<?> row, String column, Object value, IntPredicate signs) {
        int field = field(row, column);
        ScalarType type = comparable(row, column);
        Object bound = bound(row, column, value);
        return RowFilter.of(
                field,
                bySign(field, type, bound, signs),
                chunks -> bound != null
                        && mayMeet(
                                chunks[field],
                                type,
                                (min, max) -> IntStream.rangeClosed(compare(min, bound), compare(max, bound))
                                        .anyMatch(signs)));
    }

    /** The values are kept sorted, since there may be thousands. */
    static RowFilter membership(RowType<?> row, String column, List<?> members) {
        int field = field(row, column);
        ScalarType type = comparable(row, column);
        NavigableSet<Object> keys = new TreeSet<>(ColumnFilters::compare);
        members.stream()
                .map(member -> bound(row, column, member))
                .filter(Objects::nonNull)
                .forEach(keys::add);
        return RowFilter.of(
                field,
                byKey(field, type, keys::contains),
                chunks -> mayMeet(
                        chunks[field],
                        type,
                        (min, max) -> !keys.subSet(min, true, max, true).isEmpty()));
    }

    private static ScalarType comparable(RowType<?> row, String column) {
        int field = field(row, column);
        if (!(row.fields().get(field).type() instanceof ScalarType type)
                || !Comparable.class.isAssignableFrom(type.javaClass())) {
            throw new IllegalPlan("The column " + column + " is "
                    + row.fields().get(field).type() + ", which a condition cannot compare. Use filter instead.");
        }
        return type;
    }

    private static Object bound(RowType<?> row, String column, Object value) {
        try {
            return sortKey(comparable(row, column).convert(value));
        } catch (BadValue e) {
            throw new IllegalPlan(
                    "The condition does not fit " + row + ": " + e.in(column).getMessage() + ".", e);
        }
    }

    static Condition part(RowType<?> row, String column, Condition.Operator operator, List<?> values) {
        return new Condition.OnField(
                field(row, column),
                operator,
                values.stream()
                        .map(value -> comparable(row, column).convert(value))
                        .toList());
    }

    private static int field(RowType<?> row, String column) {
        List<String> components =
                row.fields().stream().map(RowType.Field::component).toList();
        int field = components.contains(column) ? components.indexOf(column) : row.fieldOf(column);
        if (field < 0) {
            throw new IllegalPlan("The condition names " + column + ", but " + row + " has only "
                    + String.join(", ", components) + ". Add the column to the record.");
        }
        return field;
    }

    private static boolean mayMeet(ChunkStatistics chunk, ScalarType type, BiPredicate<Object, Object> range) {
        if (chunk == null) {
            return true;
        } else if (chunk.min() == null) {
            return chunk.nulls() != chunk.values();
        }
        Object min = limit(chunk.min(), chunk.column(), type);
        Object max = limit(chunk.max(), chunk.column(), type);
        return min == null || max == null || compare(min, max) > 0 || range.test(min, max);
    }

    /** What the statistics say of a chunk without bad values. Nothing, if reading may change their order or make nulls. */
    static Ranges.Span span(ChunkStatistics chunk, ScalarType type) {
        SchemaNode column = chunk.column();
        Class<?> wanted = type.javaClass();
        Class<?> stored = column.meaning == Meaning.TIME ? LocalTime.class : LogicalValues.classOf(column);
        boolean whole = stored == Integer.class || stored == Long.class || column.meaning == Meaning.UNSIGNED;
        boolean keepsOrder = stored == wanted
                || (whole && Number.class.isAssignableFrom(wanted))
                || (wanted == Double.class && (stored == Float.class || stored == BigDecimal.class))
                || (wanted == String.class && stored == byte[].class)
                || (column.meaning == Meaning.TIMESTAMP && (wanted == Instant.class || wanted == LocalDateTime.class));
        if (!keepsOrder || !type.pattern().isEmpty()) {
            return Ranges.Span.UNKNOWN;
        }
        boolean required = column.repetition == FieldRepetitionType.REQUIRED;
        int kinds = (required || chunk.nulls() == 0 ? 0 : Ranges.NULL)
                | (required || chunk.min() != null || chunk.nulls() != chunk.values() ? Ranges.NOT_NULL : 0);
        Object min = chunk.min() == null ? null : limit(chunk.min(), column, type);
        Object max = chunk.min() == null ? null : limit(chunk.max(), column, type);
        if (min == null || max == null || compare(min, max) > 0) {
            return new Ranges.Span(kinds, null, null);
        } else if (min instanceof TextKey low && max instanceof TextKey high) {
            return new Ranges.Span(kinds, low.text, high.text);
        }
        return new Ranges.Span(kinds, min, max);
    }

    /**
     * The sort key of a minimum or maximum; null if the column's order is not the type's, as for numbers that are
     * stored as text.
     */
    private static Object limit(byte[] stored, SchemaNode column, ScalarType type) {
        long raw = Values.span(0, stored.length);
        if (column.physical != Type.BYTE_ARRAY && stored.length != Math.max(1, column.width())) {
            return null;
        } else if (!column.holdsBytes()) {
            raw = ByteScan.word(Arrays.copyOf(stored, Long.BYTES), 0);
            raw = stored.length == Integer.BYTES ? (int) raw : raw;
        }
        try {
            Object value = LogicalValues.of(column, raw, stored, type);
            if (value instanceof byte[] bytes) {
                return type.kind() == ScalarType.Kind.STRING ? new TextKey(Utf8.decode(bytes, 0, bytes.length)) : null;
            }
            boolean sameOrder = type.kind() != ScalarType.Kind.STRING
                    && column.physical != Type.INT96
                    && !column.interval
                    && !(column.julian != null && JulianTimes.isOld(LogicalValues.of(column, raw, stored)))
                    && type.pattern().isEmpty();
            return sameOrder ? sortKey(type.convert(value)) : null;
        } catch (BadValue e) {
            return null; // reading the row that has the value reports it
        }
    }

    /** What is compared in the place of a value; null if it meets no comparison. */
    private static Object sortKey(Object value) {
        if (value instanceof Double || value instanceof Float) {
            double number = ((Number) value).doubleValue() + 0.0; // makes 0.0 of -0.0
            return Double.isNaN(number) ? null : number;
        } else if (value instanceof String || value instanceof Enum || value instanceof UUID) {
            return new TextKey(ScalarType.format(value));
        } else if (value instanceof OffsetDateTime time) {
            return time.toInstant();
        }
        return value instanceof ZonedDateTime time ? time.toInstant() : value;
    }

    /** Orders text by its UTF-8. Below the surrogates, that is the order of its chars. */
    private record TextKey(String text) implements Comparable<TextKey> {
        @Override
        public int compareTo(TextKey other) {
            for (int i = 0; i < Math.min(text.length(), other.text.length()); i++) {
                char mine = text.charAt(i);
                char theirs = other.text.charAt(i);
                if (Math.max(mine, theirs) >= Character.MIN_SURROGATE) {
                    return Arrays.compareUnsigned(StoredValues.bytes(text), StoredValues.bytes(other.text));
                } else if (mine != theirs) {
                    return mine - theirs;
                }
            }
            return text.length() - other.text.length();
        }
    }

    @SuppressWarnings("unchecked")
    private static int compare(Object one, Object other) {
        return Integer.signum(((Comparable<Object>) one).compareTo(other));
    }
}
