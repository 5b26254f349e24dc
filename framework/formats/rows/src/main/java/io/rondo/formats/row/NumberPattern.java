package io.rondo.formats.row;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The {@link Column#pattern} of a number. As in {@code DecimalFormat}, a part after a semicolon gives the text around negative ones. */
final class NumberPattern {
    private static final String AFFIX = "[^#0-9.,%;]*";
    private static final Pattern PART = Pattern.compile("(?<prefix>" + AFFIX + ")(?:#+(?<separator>[.,"
            + NumberTexts.SPACERS + "])##)?(?<zeros>0+)(?:(?<mark>[.,])(?<fraction>[0#]+))?(?<suffix>" + AFFIX + ")");

    private final String pattern;
    private final Affixes positive;

    /** Null if a minus precedes the positive form. */
    private final Affixes negative;

    /** These three may be empty. */
    private final String separator;

    private final String mark;
    private final String fraction;

    private final int wholeDigits;

    /** The text around the digits. A reader ignores the spaces around it. */
    record Affixes(String prefix, String suffix) {
        Affixes stripped() {
            return new Affixes(TextParsers.stripped(prefix), TextParsers.stripped(suffix));
        }

        /** Their length if a text has both, and else -1. */
        int lengthIn(String text) {
            return text.startsWith(prefix) && text.endsWith(suffix) ? prefix.length() + suffix.length() : -1;
        }

        String removeFrom(String text) {
            int start = text.startsWith(prefix) ? prefix.length() : 0;
            int end = text.length() - (text.endsWith(suffix) ? suffix.length() : 0);
            return TextParsers.stripped(text.substring(start, Math.max(start, end)));
        }

        String around(String digits) {
            return prefix + digits + suffix;
        }
    }

    /** Throws an IllegalArgumentException whose message follows the name of a component. */
    NumberPattern(String pattern) {
        this.pattern = pattern;
        String[] parts = pattern.split(";", 2);
        Matcher first = matched(parts[0]);
        positive = affixes(first);
        Affixes last = affixes(matched(parts[parts.length - 1]));
        negative = last.stripped().equals(positive.stripped()) ? null : last;
        separator = Objects.toString(first.group("separator"), "");
        mark = Objects.toString(first.group("mark"), "");
        fraction = Objects.toString(first.group("fraction"), "");
        wholeDigits = first.group("zeros").length();
    }

    private Matcher matched(String part) {
        Matcher found = PART.matcher(part);
        if (!found.matches()
                || (found.group("mark") != null && found.group("mark").equals(found.group("separator")))) {
            throw new IllegalArgumentException("has the pattern " + pattern + ", which is none for numbers. Write it as"
                    + " #,##0.00 or #.##0,00, with any text such as a currency before or after it."
                    + " A form for negative numbers may follow, as in #,##0.00;(#,##0.00).");
        }
        return found;
    }

    private static Affixes affixes(Matcher part) {
        return new Affixes(part.group("prefix"), part.group("suffix"));
    }

    /** The decimal mark that the pattern gives, as a style. */
    NumberStyle style(NumberStyle otherwise) {
        if (mark.equals(",") || separator.equals(".")) {
            return NumberStyle.COMMA;
        }
        return mark.equals(".") || separator.equals(",") ? NumberStyle.POINT : otherwise;
    }

    TextParser parser(TextParser usual) {
        Affixes plus = positive.stripped();
        Affixes minus = negative == null ? plus : negative.stripped();
        return (text, style) -> usual.parse(signedDigits(text, plus, minus), style(style));
    }

    /** A sign may stand before the prefix or after it. */
    private static String signedDigits(String text, Affixes plus, Affixes minus) {
        if (minus.lengthIn(text) > plus.lengthIn(text)) {
            return "-" + minus.removeFrom(text);
        }
        int sign = text.startsWith("-")
                        || text.startsWith("\u2212")
                        || (text.startsWith("+") && !plus.prefix().startsWith("+"))
                ? 1
                : 0;
        return text.substring(0, sign) + plus.removeFrom(text.substring(sign));
    }

    /** Rounds a float or a double half up. Throws {@link BadValue} for a decimal with more places than the pattern has. */
    String format(Number value) {
        boolean binary = value instanceof Double || value instanceof Float;
        if (binary && !Double.isFinite(value.doubleValue())) {
            return value.toString();
        }
        BigDecimal number = new BigDecimal(value.toString());
        number = (binary ? number.setScale(fraction.length(), RoundingMode.HALF_UP) : number).stripTrailingZeros();
        if (number.scale() > fraction.length() || number.scale() < -TextParsers.MAX_EXPONENT) {
            throw new BadValue(BadValue.quoted(value.toString()) + " does not fit the pattern " + pattern
                    + ". Round it, or give the pattern more places");
        }
        int places = Math.max(number.scale(), fraction.lastIndexOf('0') + 1);
        var digits =
                new StringBuilder(number.abs().setScale(places).unscaledValue().toString());
        digits.insert(0, "0".repeat(Math.max(0, wholeDigits + places - digits.length())));
        int whole = digits.length() - places;
        digits.insert(whole, places > 0 ? mark : "");
        for (int at = whole - 3; at > 0; at -= 3) {
            digits.insert(at, separator);
        }
        if (number.signum() >= 0) {
            return positive.around(digits.toString());
        }
        return negative == null ? "-" + positive.around(digits.toString()) : negative.around(digits.toString());
    }
}
