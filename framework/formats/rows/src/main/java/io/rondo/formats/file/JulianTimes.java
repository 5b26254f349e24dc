package io.rondo.formats.file;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.Locale;
import java.util.Optional;
import java.util.TimeZone;
import java.util.function.UnaryOperator;

/**
 * Converts the old dates and instants of a file that counts days as {@link GregorianCalendar} does, which is Julian before 15 October
 * 1582. A value keeps the day and the hour that its writer saw. The marks are those of Spark's {@code DataSourceUtils} and of Hive.
 *
 * @param zone the writer's, which {@link TimeZone} gives other offsets before 1900 than {@code java.time} does
 */
public record JulianTimes(ZoneId zone) {
    private static final long FIRST_GREGORIAN_DAY = LocalDate.of(1582, 10, 15).toEpochDay();
    private static final Instant END_OF_OLD_OFFSETS = Instant.parse("1900-01-01T00:00:00Z");

    /** What a column holds. */
    public enum Kind {
        DATE,
        INSTANT,
        /** Parquet's older timestamp, for which Spark has a mark of its own. */
        INT96
    }

    /**
     * Empty unless a file marks such columns as Julian.
     *
     * @param metadata gives the value of a key, or null
     */
    public static Optional<JulianTimes> of(UnaryOperator<String> metadata, Kind kind) {
        String spark = metadata.apply("org.apache.spark.version");
        boolean marked = kind == Kind.INT96
                ? metadata.apply("org.apache.spark.legacyINT96") != null
                        || (spark != null && spark.matches("([12]|3\\.0)\\..*"))
                : metadata.apply("org.apache.spark.legacyDateTime") != null
                        || (spark != null && spark.matches("[12]\\..*"))
                        || "false".equals(metadata.apply("writer.proleptic"))
                        || (kind == Kind.DATE && "false".equals(metadata.apply("writer.date.proleptic")));
        if (!marked) {
            return Optional.empty();
        }
        String zone = metadata.apply("org.apache.spark.timeZone");
        return Optional.of(new JulianTimes(zone == null ? ZoneOffset.UTC : ZoneId.of(zone, ZoneId.SHORT_IDS)));
    }

    /** Whether {@link #converted} may change a value. */
    public static boolean isOld(Object stored) {
        return stored instanceof LocalDate date
                ? date.toEpochDay() < FIRST_GREGORIAN_DAY
                : stored instanceof Instant time && time.isBefore(END_OF_OLD_OFFSETS);
    }

    /** @param stored as if the file were not marked */
    public Object converted(Object stored) {
        if (!isOld(stored)) {
            return stored;
        } else if (stored instanceof LocalDate date) {
            return dayOf(calendar(date.atStartOfDay(ZoneOffset.UTC).toInstant(), ZoneOffset.UTC));
        }
        Instant time = (Instant) stored;
        Calendar seen = calendar(time, zone);
        return dayOf(seen)
                .atTime(seen.get(Calendar.HOUR_OF_DAY), seen.get(Calendar.MINUTE), seen.get(Calendar.SECOND))
                .atZone(zone)
                .toInstant()
                .plus(Duration.ofNanos(time.getLong(ChronoField.NANO_OF_SECOND)));
    }

    private static Calendar calendar(Instant time, ZoneId zone) {
        Calendar calendar = new GregorianCalendar(TimeZone.getTimeZone(zone), Locale.ROOT);
        calendar.setTimeInMillis(time.toEpochMilli());
        return calendar;
    }

    /** A leap day that only the Julian calendar has becomes 1 March, as in Spark. */
    private static LocalDate dayOf(Calendar seen) {
        int year = seen.get(Calendar.YEAR);
        return LocalDate.of(
                        seen.get(Calendar.ERA) == GregorianCalendar.BC ? 1 - year : year,
                        seen.get(Calendar.MONTH) + 1,
                        1)
                .plusDays(seen.get(Calendar.DAY_OF_MONTH) - 1L);
    }
}
