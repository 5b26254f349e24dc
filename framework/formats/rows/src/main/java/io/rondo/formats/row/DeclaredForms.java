package io.rondo.formats.row;

import static io.rondo.formats.row.UnfitText.require;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Makes the parsers and printers for {@link Column#pattern} and {@link Column#unit}. One that does not suit its component throws an
 * IllegalArgumentException, whose message follows the component's name.
 */
final class DeclaredForms {
    private static final Pattern NUMBER = Pattern.compile("[+-]?[\\d.,]++(?:[eE][+-]?\\d{1,2})?");
    private static final Pattern CODE = Pattern.compile("\\+.*|-?0[\\dxX].*|\\d+E\\d+");
    private static final ZonedDateTime SAMPLE = ZonedDateTime.of(2024, 11, 23, 15, 45, 56, 0, ZoneOffset.UTC);

    private DeclaredForms() {}

    static TextParser withPattern(Class<?> type, String pattern, TextParser usual) {
        return Number.class.isAssignableFrom(type) ? new NumberPattern(pattern).parser(usual) : times(type, pattern);
    }

    /** Writes values in a pattern that {@link #withPattern} has accepted. A timestamp is in UTC unless the pattern has a zone. */
    static Function<Object, String> printer(Class<?> type, String pattern) {
        if (Number.class.isAssignableFrom(type)) {
            var numbers = new NumberPattern(pattern);
            return value -> numbers.format((Number) value);
        }
        DateTimeFormatter given = DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH);
        boolean hasZone = given.parse(given.format(SAMPLE)).query(TemporalQueries.zone()) != null;
        DateTimeFormatter format = hasZone ? given : given.withZone(ZoneOffset.UTC);
        return value -> {
            try {
                return format.format(zoned((TemporalAccessor) value));
            } catch (DateTimeException e) {
                throw new BadValue(value + " lacks a part of the pattern " + pattern, e);
            }
        };
    }

    private static TemporalAccessor zoned(TemporalAccessor value) {
        if (value instanceof LocalDate date) {
            return date.atStartOfDay(ZoneOffset.UTC);
        } else if (value instanceof LocalDateTime time) {
            return time.atZone(ZoneOffset.UTC);
        } else if (value instanceof OffsetDateTime time) {
            return time.toZonedDateTime();
        }
        return value instanceof Instant time ? time.atZone(ZoneOffset.UTC) : value;
    }

    /** For {@link Column#strict}. */
    static TextParser withoutCodes(Class<?> type, TextParser usual) {
        if (!Number.class.isAssignableFrom(type)) {
            throw new IllegalArgumentException("is strict, which only numbers can be.");
        }
        return (text, style) -> {
            Object value = usual.parse(text, style);
            UnfitText.require(
                    !CODE.matcher(text).matches(),
                    "It looks like a code, which a number would change. Declare it as String, or drop strict from its @Column");
            UnfitText.require(
                    !(value instanceof Double real) || keepsDigits(real, NumberTexts.plain(text, style, false)),
                    "A double would change its digits. Declare it as BigDecimal, or drop strict from its @Column");
            return value;
        };
    }

    /** Programs print doubles with up to 17 digits, of which the last need not be the nearest. */
    private static boolean keepsDigits(double value, String text) {
        if (!Double.isFinite(value)) {
            return true;
        }
        BigDecimal written = new BigDecimal(text).stripTrailingZeros();
        return (written.precision() <= 17 && Math.abs(value) < 1e15 && (value != 0 || written.signum() == 0))
                || !Losses.rounds(written, value);
    }

    /** ISO 8601 is read too, since outputs have that form. */
    private static TextParser times(Class<?> type, String pattern) {
        Function<ZonedDateTime, Object> narrow = TextParsers.fromTimestamp(type);
        Function<TemporalAccessor, Object> resolve;
        Function<String, Object> iso;
        if (narrow != null) {
            resolve = parsed -> narrow.apply(timestamp(parsed));
            iso = text -> narrow.apply(TimeTexts.iso(text));
        } else if (type == LocalTime.class) {
            resolve = LocalTime::from;
            iso = LocalTime::parse;
        } else if (type == YearMonth.class) {
            resolve = YearMonth::from;
            iso = YearMonth::parse;
        } else {
            throw new IllegalArgumentException("has a pattern, which only numbers, dates and times can have.");
        }
        DateTimeFormatter format = formatter(pattern, type == LocalDate.class ? DeclaredForms::timestamp : resolve);
        String advice = "It does not fit the pattern " + pattern;
        return (text, style) -> {
            try {
                return resolve.apply(format.parse(TimeTexts.withPlainSpaces(text)));
            } catch (DateTimeException notByPattern) {
                try {
                    return iso.apply(text);
                } catch (DateTimeException e) {
                    throw new UnfitText(advice);
                }
            }
        };
    }

    /** A trial finds the usual slips, such as mm for the month, before any file is read. */
    private static DateTimeFormatter formatter(String pattern, Function<TemporalAccessor, Object> resolve) {
        try {
            DateTimeFormatter format = new DateTimeFormatterBuilder()
                    .parseCaseInsensitive()
                    .appendPattern(TimeTexts.withPlainSpaces(pattern))
                    .parseDefaulting(ChronoField.ERA, 1) // without one, yyyy is no year to a strict resolver
                    .toFormatter(Locale.ENGLISH)
                    .withResolverStyle(ResolverStyle.STRICT);
            var unused = resolve.apply(format.parse(format.format(SAMPLE)));
            return format;
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IllegalArgumentException(
                    "has the pattern " + pattern + ", which does not give such a value. Use the letters of"
                            + " DateTimeFormatter, as in d/M/yyyy H:mm:ss or M/d/yyyy h:mm a.",
                    e);
        }
    }

    private static ZonedDateTime timestamp(TemporalAccessor parsed) {
        LocalTime time = parsed.query(TemporalQueries.localTime());
        if (time == null) {
            // With h and without a, the hour stays unresolved.
            require(!parsed.isSupported(ChronoField.HOUR_OF_AMPM) && !parsed.isSupported(ChronoField.MINUTE_OF_HOUR));
        } else if (parsed.query(TemporalQueries.zone()) != null) {
            return ZonedDateTime.from(parsed);
        }
        return ZonedDateTime.of(LocalDate.from(parsed), time == null ? LocalTime.MIDNIGHT : time, ZoneOffset.UTC);
    }

    /** A number counts units, and any other text goes to {@code usual}. */
    static TextParser withUnit(Class<?> type, ChronoUnit unit, TextParser usual) {
        Function<ZonedDateTime, Object> narrow = TextParsers.fromTimestamp(type);
        if (narrow == null && type != Duration.class) {
            throw new IllegalArgumentException("has a unit, which only dates, timestamps and durations can have.");
        } else if (unit.compareTo(ChronoUnit.DAYS) > 0) {
            throw new IllegalArgumentException("has the unit " + unit.name() + ". Choose one from NANOS to DAYS.");
        }
        BigDecimal nanosPerUnit = BigDecimal.valueOf(unit.getDuration().toNanos());
        return (text, style) -> {
            if (!NUMBER.matcher(text).matches()) {
                return usual.parse(text, style);
            }
            BigInteger[] secondsAndNanos = TextParsers.decimal(NumberTexts.plain(text, style, false))
                    .multiply(nanosPerUnit)
                    .setScale(0, RoundingMode.HALF_EVEN)
                    .toBigInteger()
                    .divideAndRemainder(BigInteger.valueOf(StoredValues.NANOS_PER_SECOND));
            Duration length = Duration.ofSeconds(secondsAndNanos[0].longValueExact(), secondsAndNanos[1].longValue());
            return narrow == null
                    ? length
                    : narrow.apply(Instant.EPOCH.plus(length).atZone(ZoneOffset.UTC));
        };
    }
}
