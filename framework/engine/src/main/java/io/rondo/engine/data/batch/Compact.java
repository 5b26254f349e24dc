package io.rondo.engine.data.batch;

import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.ByteScan;
import io.rondo.plan.bytes.Utf8;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;

/**
 * The ways in which the numbers of a {@link Column} stand for objects. Such values are copied, weighed, shuffled and
 * written without an object, which is made only for a function that reads one.
 */
public enum Compact {
    /** A {@linkplain Column#span span} of the column's bytes, which {@link Utf8} decodes. */
    TEXT(String.class),

    /** The unscaled value in the upper 56 bits, and the scale in the lowest 8. */
    DECIMAL(BigDecimal.class),

    /** Microseconds since 1970. */
    INSTANT(Instant.class),

    /** The same, as if the time were in UTC. */
    DATE_TIME(LocalDateTime.class);

    /** In place of the number of a value that has none: a long decimal, or a time with nanoseconds. */
    public static final long UNFIT = Long.MIN_VALUE;

    /** A reader gives a longer text as a string, since a small heap has no room for a copy in the column as well. */
    public static final int MAX_TEXT = 1 << 20;

    static final int SCALE_BITS = 8;
    private static final int MAX_SCALE = (1 << SCALE_BITS) - 1;
    private static final int MAX_DIGITS = 16;
    private static final long MAX_UNSCALED = Long.MAX_VALUE >> SCALE_BITS;
    private static final long MICROS_PER_SECOND = 1_000_000;
    private static final int NANOS_PER_MICRO = 1_000;
    private static final long MAX_SECONDS = Long.MAX_VALUE / MICROS_PER_SECOND - 1;

    private static final long MICROS_PER_DAY = 86_400 * MICROS_PER_SECOND;

    private record Day(long number, LocalDate date) {}

    /** Recent days, since finding a day's year and month takes many divisions. Threads may race for an element. */
    private static final Day[] DAYS = new Day[1 << 14];

    private final Class<?> type;

    Compact(Class<?> type) {
        this.type = type;
    }

    /** Null if the type has no such form. */
    public static Compact of(Class<?> type) {
        for (Compact form : values()) {
            if (form.type == type) {
                return form;
            }
        }
        return null;
    }

    /** Whether the numbers have the order of their values. */
    public boolean isOrdered() {
        return this == INSTANT || this == DATE_TIME;
    }

    /** The object of a row, or null. */
    Object get(Column column, int row) {
        return switch (this) {
            case TEXT -> getString(column, row);
            case DECIMAL -> getBigDecimal(column, row);
            case INSTANT -> getInstant(column, row);
            case DATE_TIME -> getLocalDateTime(column, row);
        };
    }

    // Generated getters call these four by their names.

    public static String getString(Column column, int row) {
        if (column.isNull(row)) {
            return null;
        }
        String text = column.strings == null ? null : column.strings[(int) column.codes[row]];
        if (text == null) {
            text = Utf8.decode(column.packed.bytes, column.start(row), column.length(row));
            if (column.strings != null) {
                column.strings[(int) column.codes[row]] = text;
            }
        }
        return text;
    }

    public static BigDecimal getBigDecimal(Column column, int row) {
        return column.isNull(row)
                ? null
                : BigDecimal.valueOf(unscaled(column.numbers[row]), scale(column.numbers[row]));
    }

    public static Instant getInstant(Column column, int row) {
        long micros = column.numbers[row];
        return column.isNull(row)
                ? null
                : Instant.ofEpochSecond(Math.floorDiv(micros, MICROS_PER_SECOND), nanos(micros));
    }

    public static LocalDateTime getLocalDateTime(Column column, int row) {
        long micros = column.numbers[row];
        return column.isNull(row) ? null : LocalDateTime.of(date(micros), LocalTime.ofNanoOfDay(nanoOfDay(micros)));
    }

    public static long nanoOfDay(long micros) {
        return Math.floorMod(micros, MICROS_PER_DAY) * NANOS_PER_MICRO;
    }

    /** The day of a time, in UTC. */
    public static LocalDate date(long micros) {
        long number = Math.floorDiv(micros, MICROS_PER_DAY);
        int slot = (int) number & (DAYS.length - 1);
        Day known = DAYS[slot];
        if (known == null || known.number != number) {
            known = new Day(number, LocalDate.ofEpochDay(number));
            DAYS[slot] = known;
        }
        return known.date;
    }

    private static int nanos(long micros) {
        return (int) Math.floorMod(micros, MICROS_PER_SECOND) * NANOS_PER_MICRO;
    }

    public static long unscaled(long decimal) {
        return decimal >> SCALE_BITS;
    }

    public static int scale(long decimal) {
        return (int) decimal & MAX_SCALE;
    }

    /** The number of a decimal, or {@link #UNFIT}. */
    public static long decimal(long unscaled, int scale) {
        boolean fits = -MAX_UNSCALED <= unscaled && unscaled <= MAX_UNSCALED && (scale & ~MAX_SCALE) == 0;
        return fits ? unscaled << SCALE_BITS | scale : UNFIT;
    }

    /** The same for a part of a list of rows, without a branch for each. Returns false if one may not fit. */
    public static boolean decimals(long[] unscaled, int scale, int[] rows, int from, int to, long[] numbers) {
        long magnitudes = 0;
        for (int i = from; i < to; i++) {
            long digits = unscaled[rows[i]];
            numbers[rows[i]] = digits << SCALE_BITS | scale;
            magnitudes |= Math.abs(digits);
        }
        return magnitudes >= 0 && decimal(magnitudes, scale) != UNFIT;
    }

    /**
     * Puts the objects of a part of a list of rows into the listed places of a column of this form.
     *
     * @return false if a value has no number
     */
    public boolean convert(Object[] objects, int[] rows, int from, int count, int[] places, Column target) {
        for (int i = 0; i < count; i++) {
            Object value = objects[rows[from + i]];
            if (value == null) {
                target.setNull(places[i]);
                continue;
            }
            long number = this == TEXT ? append((String) value, target.packed) : number(value);
            if (number == UNFIT) {
                return false;
            }
            target.setNumber(places[i], number);
        }
        return true;
    }

    /** Encodes a text, and returns its span. */
    public static long append(String text, ByteOutput out) {
        int start = out.position;
        Utf8.encode(text, out);
        return Column.span(start, out.position);
    }

    /** The number from which the same value would be made again, or {@link #UNFIT}. A text is appended to the bytes. */
    long exactNumber(Object value, ByteOutput texts) {
        if (this != TEXT) {
            return number(value);
        } else if (((String) value).length() > MAX_TEXT) {
            return UNFIT;
        }
        int start = texts.position;
        long span = append((String) value, texts);
        int length = texts.position - start;
        // Lone surrogates that stand for bytes may form a character together.
        return ByteScan.isAscii(texts.bytes, start, texts.position)
                        || Utf8.decode(texts.bytes, start, length).equals(value)
                ? span
                : UNFIT;
    }

    private static long number(Object value) {
        if (value instanceof LocalDateTime time) {
            return micros(time.toEpochSecond(ZoneOffset.UTC), time.get(ChronoField.NANO_OF_SECOND));
        } else if (value instanceof Instant time) {
            return micros(time.getEpochSecond(), time.getNano());
        }
        BigDecimal number = (BigDecimal) value;
        return number.precision() <= MAX_DIGITS
                ? decimal(number.scaleByPowerOfTen(number.scale()).longValue(), number.scale())
                : UNFIT;
    }

    /** The number of a time, or {@link #UNFIT}. */
    public static long micros(long seconds, int nanos) {
        return Math.abs(seconds) <= MAX_SECONDS && nanos % NANOS_PER_MICRO == 0
                ? seconds * MICROS_PER_SECOND + nanos / NANOS_PER_MICRO
                : UNFIT;
    }
}
