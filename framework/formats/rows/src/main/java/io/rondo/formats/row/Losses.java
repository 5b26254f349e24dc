package io.rondo.formats.row;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.regex.Pattern;

/** Tells whether a value says all that its text says, also after any format has stored it. Spelling does not count. */
public final class Losses {
    private static final Pattern ZONED = Pattern.compile("(?i).*(?::|\\d ?[ap]\\.?m).*(?:Z|UTC|GMT|]|[+-]\\d[\\d:]*)");
    private static final Pattern ZONE_AFTER_CLOCK =
            Pattern.compile("(?i)(:\\d\\d|[ T]\\d{6})(\\.\\d+)?\\s*([AP]M\\s*)?([+-]\\d|(?![AP]\\.?M|BC|AD)[a-z])");
    private static final Pattern IN_UTC = Pattern.compile("(?i).*:.*(?:Z|UTC|GMT|[+-]0[0:]*)");

    /** As likely a score, a ratio or a length in minutes. */
    private static final Pattern SHORT_TIME = Pattern.compile("\\d:\\d\\d");

    /** The expression for a number that is whole in every country, as 1 234 is. In some countries, 1,234 has a fraction. */
    public static final String WHOLE = "-?\\d[\\d" + NumberTexts.SPACERS + "]*";

    private static final Pattern NO_FRACTION = Pattern.compile(WHOLE + "(\\.0*|(\\.\\d+)?E\\+\\d+)?");

    private static final Pattern LEADING_ZERO = Pattern.compile("\\s*[+-]?0\\d");

    private Losses() {}

    /** @param value what a parser has made of the text; null for spaces, NA and its kin */
    public static boolean changes(String text, NumberStyle style, Object value) {
        String bare = TextParsers.stripped(text);
        if (value == null) {
            return !text.isEmpty();
        } else if (value instanceof Boolean) {
            return !bare.equalsIgnoreCase(value.toString());
        } else if (value instanceof Long) {
            return !NO_FRACTION.matcher(bare).matches();
        } else if (value instanceof Double real) {
            return Double.isFinite(real) && rounds(new BigDecimal(NumberTexts.plain(bare, style, false)), real);
        } else if (value instanceof BigDecimal number) {
            return number.stripTrailingZeros().scale() > ScalarType.DEFAULT_SCALE
                    || (long) number.precision() - number.scale()
                            > ScalarType.DEFAULT_PRECISION - ScalarType.DEFAULT_SCALE;
        } else if (value instanceof Instant) {
            return hasNanos(value) || !IN_UTC.matcher(bare).matches();
        }
        return value instanceof Temporal
                && (hasNanos(value)
                        || ZONED.matcher(bare).matches()
                        || SHORT_TIME.matcher(bare).matches());
    }

    /** Whether the number is no way to print the double. */
    public static boolean rounds(BigDecimal written, double value) {
        return BigDecimal.valueOf(value).compareTo(written) != 0
                && new BigDecimal(value)
                                .round(new MathContext(
                                        written.stripTrailingZeros().precision()))
                                .compareTo(written)
                        != 0;
    }

    /** Whether the text of a number begins as a code does, such as 01067. */
    public static boolean hasLeadingZero(String text) {
        return LEADING_ZERO.matcher(text).lookingAt();
    }

    /** Formats with types store microseconds. */
    public static boolean hasNanos(Object value) {
        return value instanceof Temporal time
                && time.isSupported(ChronoField.NANO_OF_SECOND)
                && time.get(ChronoField.NANO_OF_SECOND) % 1000 != 0;
    }

    /** Whether the text of a time has an offset or the name of a zone, also in a form that only a database reads. */
    public static boolean hasZone(String text) {
        return ZONE_AFTER_CLOCK.matcher(text).find() || ZONED.matcher(text).matches();
    }
}
