package io.rondo.formats.parquet;

import io.rondo.formats.file.Intervals;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.StoredValues;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.UUID;
import org.apache.parquet.format.Type;

/** Gives the numbers and bytes of a column the meaning that its logical type says. */
final class LogicalValues {
    private static final long JULIAN_DAY_OF_1970 = 2_440_588;
    private static final long MICROS_PER_DAY = 86_400 * StoredValues.MICROS_PER_SECOND;

    /** The dates from 1915 to 2094 are made once. Threads may race for an element, since a date is immutable. */
    private static final LocalDate[] DATES = new LocalDate[1 << 16];

    private static final int FIRST_KEPT_DAY = -20_000;

    private LogicalValues() {}

    /** Throws {@link BadValue} unless the column's physical type can have its logical one. */
    static void check(SchemaNode column) {
        boolean whole = column.physical == Type.INT32 || column.physical == Type.INT64;
        boolean fixed = column.physical == Type.FIXED_LEN_BYTE_ARRAY;
        boolean fits = switch (column.meaning) {
            case AS_STORED -> true;
            case DECIMAL -> whole || fixed || column.physical == Type.BYTE_ARRAY;
            case DATE -> column.physical == Type.INT32;
            case TIME, UNSIGNED -> whole;
            case TIMESTAMP -> column.physical == Type.INT64;
            case UUID -> fixed && column.width() == 2 * Long.BYTES;
            case FLOAT16 -> fixed && column.width() == Short.BYTES;
            case LIST, MAP -> false;
        };
        if (!fits) {
            throw new BadValue("the schema is damaged: " + column.physical + " cannot hold a " + column.meaning);
        }
    }

    /** The value for a type. Only some types take a number or bytes as a length of time. */
    static Object of(SchemaNode column, long raw, byte[] bytes, ScalarType wanted) {
        if (column.durationUnit != null && column.physical == Type.INT64 && wanted.javaClass() == Duration.class) {
            return Duration.of(raw, column.durationUnit);
        } else if (column.holdsIntervals() && Intervals.suit(wanted)) {
            return Intervals.read(copy(raw, bytes), wanted);
        }
        Object stored = of(column, raw, bytes);
        return column.julian == null ? stored : column.julian.converted(stored);
    }

    /** Makes of a raw value, as {@link Values} decodes it, what {@code ScalarType.convert} takes. */
    static Object of(SchemaNode column, long raw, byte[] bytes) {
        return switch (column.meaning) {
            case DECIMAL ->
                column.holdsBytes()
                        ? decimal(bytes, Values.start(raw), Values.length(raw), column.scale)
                        : BigDecimal.valueOf(raw, column.scale);
            case DATE -> date((int) raw);
            case TIME -> StoredValues.time(raw, column.perSecond);
            case TIMESTAMP -> StoredValues.timestamp(raw, column.perSecond, column.utc);
            case UNSIGNED -> unsigned(column.physical == Type.INT32 ? Integer.toUnsignedLong((int) raw) : raw);
            case UUID -> StoredValues.uuid(copy(raw, bytes));
            case FLOAT16 -> float16(littleEndian(raw, bytes).getShort());
            default -> asStored(column.physical, raw, bytes);
        };
    }

    /**
     * The class of the values that {@link #of} makes; null if they have several, or if the column can hold invalid ones,
     * as a time beyond the day is.
     */
    static Class<?> classOf(SchemaNode column) {
        return switch (column.meaning) {
            case DECIMAL -> BigDecimal.class;
            case DATE -> LocalDate.class;
            case TIMESTAMP -> column.utc ? Instant.class : LocalDateTime.class;
            case UNSIGNED -> column.physical == Type.INT32 ? Long.class : null;
            case UUID -> UUID.class;
            case FLOAT16 -> Float.class;
            case TIME, LIST, MAP -> null;
            case AS_STORED ->
                switch (column.physical) {
                    case BOOLEAN -> Boolean.class;
                    case INT32 -> Integer.class;
                    case INT64 -> Long.class;
                    case FLOAT -> Float.class;
                    case DOUBLE -> Double.class;
                    case INT96 -> Instant.class;
                    case BYTE_ARRAY, FIXED_LEN_BYTE_ARRAY -> byte[].class;
                };
        };
    }

    private static Object asStored(Type physical, long raw, byte[] bytes) {
        return switch (physical) {
            case BOOLEAN -> raw != 0;
            case INT32 -> (int) raw;
            case INT64 -> raw;
            case FLOAT -> Float.intBitsToFloat((int) raw);
            case DOUBLE -> Double.longBitsToDouble(raw);
            case INT96 -> int96(littleEndian(raw, bytes));
            case BYTE_ARRAY, FIXED_LEN_BYTE_ARRAY -> copy(raw, bytes);
        };
    }

    private static byte[] copy(long span, byte[] bytes) {
        return Arrays.copyOfRange(bytes, Values.start(span), Values.start(span) + Values.length(span));
    }

    private static ByteBuffer littleEndian(long span, byte[] bytes) {
        return ByteBuffer.wrap(bytes, Values.start(span), Values.length(span)).order(ByteOrder.LITTLE_ENDIAN);
    }

    static LocalDate date(int day) {
        int index = day - FIRST_KEPT_DAY;
        if (index < 0 || index >= DATES.length) {
            return LocalDate.ofEpochDay(day);
        }
        LocalDate date = DATES[index];
        if (date == null) {
            date = LocalDate.ofEpochDay(day);
            DATES[index] = date;
        }
        return date;
    }

    /** The digits are in two's complement, the most significant byte first. Most fit a long, however wide they are. */
    private static BigDecimal decimal(byte[] bytes, int start, int length, int scale) {
        if (length == 0) {
            throw new BadValue("a decimal is damaged: it has no digits");
        }
        long digits = digits(bytes, start, length);
        return digits == Long.MIN_VALUE
                ? new BigDecimal(new BigInteger(bytes, start, length), scale)
                : BigDecimal.valueOf(digits, scale);
    }

    /** The least long stands for digits that do not fit one, and for none. */
    static long digits(byte[] bytes, int start, int length) {
        long digits = length == 0 ? Long.MIN_VALUE : bytes[start];
        for (int i = start + 1; i < start + length; i++) {
            if (digits << Byte.SIZE >> Byte.SIZE != digits) {
                return Long.MIN_VALUE;
            }
            digits = digits << Byte.SIZE | bytes[i] & 0xFF;
        }
        return digits;
    }

    private static Object unsigned(long value) {
        return value >= 0 ? (Object) value : new BigInteger(Long.toUnsignedString(value));
    }

    /** A sign, five bits of exponent and ten of fraction. */
    private static float float16(short bits) {
        int exponent = bits >> 10 & 0x1F;
        int fraction = bits & 0x3FF;
        float size = exponent == 0x1F
                ? fraction == 0 ? Float.POSITIVE_INFINITY : Float.NaN
                : Math.scalb((float) (exponent == 0 ? fraction : fraction | 0x400), Math.max(exponent, 1) - 25);
        return bits < 0 && !Float.isNaN(size) ? -size : size;
    }

    /** Impala, Hive and Spark write timestamps as the nanosecond of the day and the Julian day. */
    static Instant int96(ByteBuffer bytes) {
        long nanos = bytes.getLong();
        // Spark's writer overflows near the year 290,000. The same overflow here restores the time that it was given.
        long micros = (bytes.getInt() - JULIAN_DAY_OF_1970) * MICROS_PER_DAY + nanos / 1000;
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS).plusNanos(nanos % 1000);
    }
}
