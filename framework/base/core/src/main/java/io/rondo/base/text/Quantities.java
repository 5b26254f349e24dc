package io.rondo.base.text;

import java.util.List;
import java.util.Locale;

/** Formats numbers for people, the same in every locale. */
public final class Quantities {
    private static final List<String> BYTE_UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB");

    private Quantities() {}

    /** Such as {@code 80 ms}, {@code 4.2 s} or {@code 3 min 20 s}. */
    public static String duration(long millis) {
        long seconds = millis / 1_000;
        if (seconds < 1) {
            return millis + " ms";
        }
        if (seconds < 60) {
            return decimal(millis / 1_000.0) + " s";
        }
        return seconds < 3_600 ? sexagesimal(seconds, " min", " s") : sexagesimal(seconds / 60, " h", " min");
    }

    private static String sexagesimal(long value, String large, String small) {
        return value / 60 + large + (value % 60 == 0 ? "" : " " + value % 60 + small);
    }

    /** Such as {@code 1.5 MiB}. */
    public static String bytes(long bytes) {
        int unit = (63 - Long.numberOfLeadingZeros(Math.max(1, bytes))) / 10;
        return decimal((double) bytes / (1L << (10 * unit))) + " " + BYTE_UNITS.get(unit);
    }

    /** Such as {@code 100,000}. */
    public static String count(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    /** Such as {@code 1 task} or {@code 2 tasks}. */
    public static String count(long count, String noun) {
        return count(count) + " " + noun + (count == 1 ? "" : "s");
    }

    /** Such as {@code 25%} for 0.25. */
    public static String percent(double share) {
        return Math.round(100 * share) + "%";
    }

    /** One decimal place below 10, unless it is 0. */
    public static String decimal(double value) {
        long tenths = Math.round(10 * value);
        return tenths >= 100 || tenths % 10 == 0 ? count(Math.round(value)) : Double.toString(tenths / 10.0);
    }
}
