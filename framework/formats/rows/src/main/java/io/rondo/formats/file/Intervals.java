package io.rondo.formats.file;

import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ScalarType;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.time.Period;

/** Reads Parquet's interval and Avro's duration: months, days and milliseconds, as three unsigned numbers. */
public final class Intervals {
    public static final int BYTES = 3 * Integer.BYTES;

    private Intervals() {}

    /** Whether the type takes an interval as such, and not as bytes. */
    public static boolean suit(ScalarType type) {
        return type.javaClass() == Duration.class
                || type.javaClass() == Period.class
                || type.javaClass() == String.class;
    }

    /** A Duration, whose days have 24 hours, a Period, or text in ISO 8601. Throws {@link BadValue} if a part would be lost. */
    public static Object read(byte[] bytes, ScalarType type) {
        ByteBuffer parts = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        long months = Integer.toUnsignedLong(parts.getInt());
        long days = Integer.toUnsignedLong(parts.getInt());
        long millis = Integer.toUnsignedLong(parts.getInt());
        if (type.javaClass() == String.class) {
            return "P" + (months > 0 ? months + "M" : "") + (days > 0 ? days + "D" : "")
                    + (millis > 0 || months + days == 0
                            ? Duration.ofMillis(millis).toString().substring(1)
                            : "");
        } else if (type.javaClass() == Duration.class && months == 0) {
            return Duration.ofDays(days).plusMillis(millis);
        } else if (type.javaClass() == Period.class && millis == 0 && Math.max(months, days) <= Integer.MAX_VALUE) {
            return Period.of(0, (int) months, (int) days).normalized();
        }
        throw BadValue.mismatch("an interval of " + months + " months, " + days + " days and " + millis + " ms", type);
    }
}
