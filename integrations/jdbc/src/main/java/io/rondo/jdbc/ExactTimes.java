package io.rondo.jdbc;

import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.table.Schema;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fits times to a column. They are converted to UTC and cut to microseconds, as in files. Any other change is a
 * {@link BadValue}.
 */
final class ExactTimes {
    static final int MICRO_DIGITS = 6;

    private static final Pattern ISO_TIMESTAMP =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d(:\\d\\d(\\.\\d{1,9})?)?(Z|[+-]\\d\\d(:\\d\\d)?)?");
    private static final Pattern FRACTION = Pattern.compile(":\\d\\d\\.(\\d*[1-9])");
    private static final Pattern ZONE =
            Pattern.compile("(?i):\\d\\d(\\.\\d+)?\\s*([AP]M\\s*)?([+-]\\d|(?![AP]M|BC|AD)[a-z])");

    private static final Set<String> WITH_DATE = Set.of("date", "timestamp", "datetime");

    /** The start of a date whose order a server takes from its settings. */
    private static final Pattern OPEN_ORDER = Pattern.compile("\\s*\\d\\d?[-/. ]+\\d\\d?[-/. ]+\\d");

    private ExactTimes() {}

    /** An encoder that parses such a date itself, or refuses it. The author of a record may know the server's settings. */
    static UnaryOperator<Object> withoutGuess(SqlType column, ColumnType component, UnaryOperator<Object> encoder) {
        if (!WITH_DATE.contains(column.kind())
                || !(component instanceof ScalarType scalar)
                || scalar.isOfRecord()
                || scalar.javaClass() != String.class) {
            return encoder;
        }
        ScalarType parser = RowType.of(
                        Schema.EMPTY.with("time", LocalDateTime.class).rowClass())
                .scalars("a date")
                .get(0);
        return value -> encoder.apply(
                value instanceof String text && OPEN_ORDER.matcher(text).lookingAt() ? parser.parse(text) : value);
    }

    /** The time in UTC of a date, a timestamp, or the ISO text of a timestamp; null for any other value. */
    static LocalDateTime utc(Object value, SqlType column) {
        try {
            if (value instanceof LocalDateTime time) {
                return time;
            } else if (value instanceof Instant time) {
                return LocalDateTime.ofInstant(time, ZoneOffset.UTC);
            } else if (value instanceof OffsetDateTime time) {
                return LocalDateTime.ofInstant(time.toInstant(), ZoneOffset.UTC);
            } else if (value instanceof ZonedDateTime time) {
                return LocalDateTime.ofInstant(time.toInstant(), ZoneOffset.UTC);
            } else if (value instanceof LocalDate date) {
                return date.atStartOfDay();
            }
        } catch (DateTimeException beyondAllYears) {
            throw ExactValues.wrongKind(value, column);
        }
        return value instanceof String text ? parse(text, column) : null;
    }

    private static LocalDateTime parse(String text, SqlType column) {
        Matcher parts = ISO_TIMESTAMP.matcher(text);
        try {
            String iso = text.replace(' ', 'T');
            return !parts.matches()
                    ? null
                    : parts.group(3) == null ? LocalDateTime.parse(iso) : utc(OffsetDateTime.parse(iso), column);
        } catch (DateTimeException leftToTheDatabase) {
            return null;
        }
    }

    static LocalDate date(LocalDateTime time, Object value, SqlType column) {
        if (!time.toLocalTime().equals(LocalTime.MIDNIGHT)) {
            throw ExactValues.unfit(value, column, "Take its date, or change the column's type");
        }
        return time.toLocalDate();
    }

    /** @param digits those of a second's fraction that the column keeps */
    static LocalDateTime cut(LocalDateTime time, int digits, Object value, SqlType column) {
        return time.withNano(cut(time.get(ChronoField.NANO_OF_SECOND), digits, value, column));
    }

    static LocalTime cut(LocalTime time, int digits, SqlType column) {
        return time.withNano(cut(time.get(ChronoField.NANO_OF_SECOND), digits, time, column));
    }

    static LocalTime utc(OffsetTime time) {
        return time.withOffsetSameInstant(ZoneOffset.UTC).toLocalTime();
    }

    static Duration cut(Duration duration, int digits, SqlType column) {
        Duration micros = duration.truncatedTo(ChronoUnit.MICROS);
        return Duration.ofSeconds(micros.getSeconds(), cut(micros.getNano(), digits, duration, column));
    }

    private static int cut(int nanos, int digits, Object value, SqlType column) {
        int micros = nanos / 1000;
        int unit = 1;
        for (int digit = digits; digit < MICRO_DIGITS; digit++) {
            unit *= 10;
        }
        if (micros % unit != 0) {
            throw ExactValues.rounded(value, column);
        }
        return micros * 1000;
    }

    /** Text in a form that is left to the database, which would drop a zone or digits that the column cannot keep. */
    static String text(Object value, int digits, boolean keepsZone, SqlType column) {
        if (!(value instanceof String text)) {
            throw ExactValues.wrongKind(value, column);
        }
        Matcher fraction = FRACTION.matcher(text);
        if (fraction.find() && fraction.group(1).length() > digits) {
            throw ExactValues.rounded(value, column);
        } else if (column.kind().equals("date")
                ? text.contains(":")
                : !keepsZone && ZONE.matcher(text).find()) {
            throw ExactValues.unfit(value, column, "Parse it into a class of java.time");
        }
        return ExactValues.text(text);
    }
}
