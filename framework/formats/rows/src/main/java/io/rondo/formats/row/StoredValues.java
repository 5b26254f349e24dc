package io.rondo.formats.row;

import io.rondo.engine.executed.connector.Connectors;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.Utf8;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Converts between Java's values and the numbers and bytes that both Avro and Parquet store for them.
 *
 * <p>Times have microsecond precision, because Spark does not read nanoseconds and 64 bits of them end in 2262.
 */
public final class StoredValues {
    public static final long MILLIS_PER_SECOND = 1_000;
    public static final long MICROS_PER_SECOND = 1_000_000;
    public static final long NANOS_PER_SECOND = 1_000_000_000;

    /** Whole cycles of 400 years, which make all years positive. */
    private static final long YEARS_BEFORE_0 = 1_000_000_000;
    /** The number of 1970-01-01, if 1 March of the first of those years is day 1. */
    private static final long DAY_OF_EPOCH = YEARS_BEFORE_0 / 400 * 146_097 + 719_469;

    private StoredValues() {}

    /**
     * The days since 1970. Unlike {@link LocalDate#toEpochDay}, it has no branch that depends on the date: its years
     * begin in March, so that a leap day is the last, and each five months from there have 153 days.
     */
    public static int days(LocalDate date) {
        int beforeMarch = (date.getMonthValue() - 3) >>> (Integer.SIZE - 1);
        int months = date.getMonthValue() - 3 + 12 * beforeMarch;
        long years = date.getYear() - beforeMarch + YEARS_BEFORE_0;
        long centuries = years / 100;
        long leapDays = (years >> 2) - centuries + (centuries >> 2);
        long days = 365 * years + leapDays + (153 * months + 2) / 5 + date.getDayOfMonth() - DAY_OF_EPOCH;
        if (days != (int) days) {
            throw outOfRange(date);
        }
        return (int) days;
    }

    /** The microseconds of a LocalTime since midnight, or of an Instant or LocalDateTime since 1970, rounded down. */
    public static long micros(Object time) {
        if (time instanceof LocalTime ofDay) {
            return ofDay.toNanoOfDay() / 1000;
        }
        Instant instant = time instanceof LocalDateTime local ? local.toInstant(ZoneOffset.UTC) : (Instant) time;
        try {
            return Math.addExact(
                    Math.multiplyExact(instant.getEpochSecond(), MICROS_PER_SECOND), instant.getNano() / 1000L);
        } catch (ArithmeticException e) {
            throw outOfRange(time);
        }
    }

    /** The same for a value that is written, which is refused if it has finer digits. */
    public static long wholeMicros(Object time) {
        if (Losses.hasNanos(time)) {
            Connectors.refuse(
                    "changed-value",
                    "A time has nanoseconds, which Parquet, Avro and Iceberg would cut to microseconds. Write its column"
                            + " as a String to keep them, or cut them yourself.");
        }
        return micros(time);
    }

    private static BadValue outOfRange(Object time) {
        return new BadValue(time + " is beyond the times that the format can hold");
    }

    /** The time that lies this many ticks after 1970: an Instant if {@code utc}, else a LocalDateTime. */
    public static Object timestamp(long ticks, long perSecond, boolean utc) {
        long seconds = Math.floorDiv(ticks, perSecond);
        int nanos = (int) (Math.floorMod(ticks, perSecond) * (NANOS_PER_SECOND / perSecond));
        return utc
                ? Instant.ofEpochSecond(seconds, nanos)
                : LocalDateTime.ofEpochSecond(seconds, nanos, ZoneOffset.UTC);
    }

    /** The time that lies this many ticks after midnight. */
    public static LocalTime time(long ticks, long perSecond) {
        if (ticks < 0 || ticks / perSecond >= Duration.ofDays(1).toSeconds()) {
            throw new BadValue("a time lies outside of the day");
        }
        return LocalTime.ofNanoOfDay(ticks * (NANOS_PER_SECOND / perSecond));
    }

    /** The UUID of 16 bytes, the most significant first. */
    public static UUID uuid(byte[] bytes) {
        ByteBuffer halves = ByteBuffer.wrap(bytes);
        return new UUID(halves.getLong(), halves.getLong());
    }

    /** The bytes that a text was read from, be they UTF-8 or not. */
    public static byte[] bytes(String text) {
        ByteOutput out = new ByteOutput(text.length() + 8);
        Utf8.encode(text, out);
        return Arrays.copyOf(out.bytes, out.position);
    }

    /** The UTF-8 of a value's text. Text that is not Unicode is refused, since other readers would refuse the file. */
    public static byte[] utf8(Object value) {
        String text = ScalarType.format(value);
        requireUnicode(text);
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Throws {@link BadValue} if the text has a surrogate without its partner. */
    public static void requireUnicode(String text) {
        for (int i = 0; i < text.length(); ) {
            int point = text.codePointAt(i);
            if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
                throw new BadValue(
                        BadValue.quoted(text) + " is not Unicode. Convert the input to UTF-8, or use byte[]");
            }
            i += Character.charCount(point);
        }
    }

    /** The bytes of a text as PostgreSQL prints them, such as {@code \x01ff}; empty for any other text. */
    public static Optional<byte[]> hex(String text) {
        boolean fits = text.startsWith("\\x")
                && text.length() % 2 == 0
                && text.chars().skip(2).allMatch(HexFormat::isHexDigit);
        return fits ? Optional.of(HexFormat.of().parseHex(text, 2, text.length())) : Optional.empty();
    }

    /** The bytes for a text that {@link #hex} reads, also within a list. Any other value stays as it is. */
    public static Object withoutHex(Object value) {
        if (value instanceof List<?> elements) {
            return elements.stream().map(StoredValues::withoutHex).toList();
        }
        return value instanceof String text ? hex(text).map(Object.class::cast).orElse(text) : value;
    }
}
