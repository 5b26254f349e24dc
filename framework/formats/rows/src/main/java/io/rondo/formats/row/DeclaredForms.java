package io.rondo.formats.row;

import static io.rondo.formats.row.UnfitText.require;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes the parsers for {@link Column#pattern} and {@link Column#unit}. One that does not suit its component throws an
 * IllegalArgumentException, whose message follows the component's name.
 */
final class DeclaredForms {
    private static final String AFFIX = "[^#0-9.,%;]*";
    private static final Pattern NUMBER_PATTERN = Pattern.compile("(?<prefix>" + AFFIX + ")(?:#+(?<separator>[.,"
            + NumberTexts.SPACERS + "])##)?0(?:(?<mark>[.,])[0#]+)?(?<suffix>" + AFFIX + ")");
    private static final Pattern NUMBER = Pattern.compile("[+-]?[\\d.,]++(?:[eE][+-]?\\d{1,2})?");
    private static final Pattern CODE = Pattern.compile("\\+.*|-?0[\\dxX].*|\\d+E\\d+");
    private static final ZonedDateTime SAMPLE = ZonedDateTime.of(2024, 11, 23, 15, 45, 56, 0, ZoneOffset.UTC);

    private DeclaredForms() {}

    static TextParser withPattern(Class<?> type, String pattern, TextParser usual) {
        return Number.class.isAssignableFrom(type) ? numbers(pattern, usual) : times(type, pattern);
    }

    private static TextParser numbers(String pattern, TextParser usual) {
        Matcher parts = NUMBER_PATTERN.matcher(pattern);
        if (!parts.matches()
                || (parts.group("mark") != null && parts.group("mark").equals(parts.group("separator")))) {
            throw new IllegalArgumentException("has the pattern " + pattern + ", which is none for numbers. Write it as"
                    + " #,##0.00 or #.##0,00, with any text such as a currency before or after it.");
        }
        NumberStyle declared = style(pattern, null);
        String prefix = TextParsers.stripped(parts.group("prefix"));
        String suffix = TextParsers.stripped(parts.group("suffix"));
        return (text, style) -> usual.parse(without(prefix, text, suffix), declared != null ? declared : style);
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
                || new BigDecimal(value)
                                .round(new MathContext(written.precision()))
                                .compareTo(written)
                        == 0
                || BigDecimal.valueOf(value).compareTo(written) == 0;
    }

    /** The decimal mark that a pattern of numbers gives, as a style. */
    static NumberStyle style(String pattern, NumberStyle otherwise) {
        Matcher parts = NUMBER_PATTERN.matcher(pattern);
        if (!parts.matches()) {
            return otherwise;
        }
        String mark = parts.group("mark");
        String separator = parts.group("separator");
        if (",".equals(mark) || ".".equals(separator)) {
            return NumberStyle.COMMA;
        }
        return mark != null || ",".equals(separator) ? NumberStyle.POINT : otherwise;
    }

    /** A minus may stand before the prefix or after it. */
    private static String without(String prefix, String text, String suffix) {
        String sign = text.startsWith("-") ? "-" : "";
        int start = sign.length() + (text.startsWith(prefix, sign.length()) ? prefix.length() : 0);
        int end = text.length() - (text.endsWith(suffix) ? suffix.length() : 0);
        return sign + TextParsers.stripped(text.substring(start, Math.max(start, end)));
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
