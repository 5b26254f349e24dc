package io.rondo.jdbc.write;

import io.rondo.engine.recorded.Advice;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.Losses;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.table.Schema;
import io.rondo.jdbc.sql.SqlType;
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
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fits times to a column. They are converted to UTC and cut to microseconds. Any other change is a
 * {@link BadValue}.
 */
public final class ExactTimes {
    public static final int MICRO_DIGITS = 6;

    private static final Pattern ISO_TIMESTAMP =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d(:\\d\\d(\\.\\d{1,9})?)?(Z|[+-]\\d\\d(:\\d\\d)?)?");
    private static final Pattern FRACTION = Pattern.compile(":\\d\\d\\.(\\d*[1-9])");

    private static final Set<String> WITH_DATE = Set.of("date", "timestamp", "datetime");

    /** The start of a date whose order a server takes from its settings. */
    private static final Pattern OPEN_ORDER = Pattern.compile("\\s*\\d\\d?[-/. ]+\\d\\d?[-/. ]+\\d");

    /** A server takes "now" for a time, and MariaDB a clock's 10:11:12 for a date. */
    private static final Pattern MAY_BE_DATE = Pattern.compile("(?![\\d:.\\s]*+$).*\\d.*");

    private static final Pattern INFINITY = Pattern.compile("(?i)[+-]?infinity");

    private static final ScalarType PARSER = RowType.of(
                    Schema.EMPTY.with("time", LocalDateTime.class).rowClass())
            .scalars("a date")
            .get(0);

    private ExactTimes() {}

    static boolean hasDate(SqlType column) {
        return WITH_DATE.contains(column.kind());
    }

    /** Whether an encoder has passed a text on that Rondo cannot read. */
    static boolean isLeftToServer(String text, Object encoded, SqlType column) {
        return hasDate(column) && !column.array() && text.equals(encoded) && isUnknownForm(text);
    }

    public static boolean isUnknownForm(String text) {
        return !OPEN_ORDER.matcher(text).lookingAt() && parseAnyForm(text) instanceof String;
    }

    /** PostgreSQL's other timestamp is called "without time zone". */
    static boolean isZoned(SqlType column) {
        return column.name().equals("timestamp") || column.name().equals("timestamp with time zone");
    }

    static boolean isZonedRange(SqlType column) {
        return column.name().startsWith("tstz");
    }

    /** Parses a text. One that only a server may read stays as it is, unless the server would guess the order of day and month. */
    static Object parsed(Object value) {
        return value instanceof String text ? parseAnyForm(text) : value;
    }

    public static boolean mayBeDate(String text) {
        return MAY_BE_DATE.matcher(text).matches();
    }

    /** As {@link #parsed}, for the text of a file. An empty one is null, and a server gets none of which it would invent a time. */
    static Object parsedFromFile(String text, SqlType column) {
        if (text.isBlank()) {
            return null;
        }
        Object time = parseAnyForm(text);
        if (time instanceof String
                && !mayBeDate(text)
                && !INFINITY.matcher(text).matches()) {
            throw ExactValues.wrongKind(text, column);
        }
        return time;
    }

    private static Object parseAnyForm(String text) {
        Object iso = parse(text);
        try {
            Object time = iso != null ? iso : PARSER.parse(text);
            return iso == null && time instanceof LocalDateTime utc && Losses.hasZone(text)
                    ? utc.toInstant(ZoneOffset.UTC)
                    : Objects.requireNonNullElse(time, text);
        } catch (BadValue e) {
            if (OPEN_ORDER.matcher(text).lookingAt()) {
                throw e;
            }
            return text;
        }
    }

    /** The time in UTC of a date, a timestamp, or the ISO text of a timestamp; null for any other value. */
    public static LocalDateTime utc(Object value, SqlType column) {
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
        return value instanceof String text ? utc(parse(text), column) : null;
    }

    /** A LocalDateTime, an OffsetDateTime or null. */
    private static Object parse(String text) {
        Matcher parts = ISO_TIMESTAMP.matcher(text);
        try {
            String iso = text.replace(' ', 'T');
            return !parts.matches()
                    ? null
                    : parts.group(3) == null ? LocalDateTime.parse(iso) : OffsetDateTime.parse(iso);
        } catch (DateTimeException leftToTheDatabase) {
            return null;
        }
    }

    public static LocalDate date(LocalDateTime time, Object value, SqlType column) {
        if (!time.toLocalTime().equals(LocalTime.MIDNIGHT)) {
            throw ExactValues.unfit(value, column, "Take its date, or change the column's type");
        }
        return time.toLocalDate();
    }

    /** @param digits those of a second's fraction that the column keeps */
    public static LocalDateTime cut(LocalDateTime time, int digits, Object value, SqlType column) {
        return time.withNano(cut(time.get(ChronoField.NANO_OF_SECOND), digits, value, column));
    }

    public static LocalTime cut(LocalTime time, int digits, SqlType column) {
        return time.withNano(cut(time.get(ChronoField.NANO_OF_SECOND), digits, time, column));
    }

    public static LocalTime utc(OffsetTime time) {
        return time.withOffsetSameInstant(ZoneOffset.UTC).toLocalTime();
    }

    public static Duration cut(Duration duration, int digits, SqlType column) {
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
    public static String text(Object value, int digits, boolean keepsZone, SqlType column) {
        if (!(value instanceof String text)) {
            throw ExactValues.wrongKind(value, column);
        }
        Matcher fraction = FRACTION.matcher(text);
        if (fraction.find() && fraction.group(1).length() > digits) {
            throw ExactValues.rounded(value, column);
        } else if (column.kind().equals("date") ? text.contains(":") : !keepsZone && Losses.hasZone(text)) {
            var advice = new Advice("Parse it into a class of java.time", "Give its type and pattern with --type");
            throw advice.on(ExactValues.unfit(value, column, advice.forProgram()));
        }
        return ExactValues.text(text);
    }
}
