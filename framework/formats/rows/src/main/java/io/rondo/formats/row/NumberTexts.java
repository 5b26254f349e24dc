package io.rondo.formats.row;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites a number with a decimal comma or grouped digits as Java's parsers take it. */
final class NumberTexts {
    /** These group digits with either decimal mark: spaces of four widths, and two apostrophes. */
    static final String SPACERS = " \u00a0\u202f\u2009'\u2019";

    private static final char MINUS_SIGN = '\u2212';
    private static final Pattern WITH_POINT = form('.', ',');
    private static final Pattern WITH_COMMA = form(',', '.');
    private static final String CHOICE = "Give the decimal mark with @Column(pattern = \"#.##0,00\") or"
            + " @Column(pattern = \"#,##0.00\"), or for all columns of CSV with CsvOptions.withDecimalMark or"
            + " -D rondo.csv=decimal=comma or decimal=point";

    private NumberTexts() {}

    /** Groups have three digits, or two as in India's 12,34,567, and one separator throughout. */
    private static Pattern form(char mark, char separator) {
        return Pattern.compile("(?<sign>[+-]?)(?<whole>\\d*+"
                + "|[1-9]\\d{0,2}(?<separator>[" + separator + SPACERS + "])(?:\\d{3}\\k<separator>){0,30}\\d{3}"
                + (separator == ',' ? "|[1-9]\\d?(?:,\\d\\d){1,30},\\d{3}" : "")
                + ")(?:[" + mark + "](?<fraction>\\d*+))?(?<exponent>[eE][+-]?\\d++)?");
    }

    /**
     * The number with at most a decimal point. A text without separators is returned unchecked.
     *
     * @param whole whether the column has whole numbers, which rules out one meaning of 1,234
     */
    static String plain(String typed, NumberStyle style, boolean whole) {
        String text = typed.replace(MINUS_SIGN, '-');
        boolean pointIsMark = style == NumberStyle.USUAL || style == NumberStyle.POINT;
        if (!hasSeparator(text, pointIsMark)) {
            return text;
        }
        String withPoint = read(WITH_POINT, text);
        String withComma = read(WITH_COMMA, text);
        UnfitText.require(withPoint != null || withComma != null);
        if (style == NumberStyle.POINT) {
            UnfitText.require(withPoint != null, "The decimal mark is a point here. " + CHOICE);
            return withPoint;
        } else if (style == NumberStyle.COMMA) {
            boolean meantAsGroup = whole && withPoint != null && text.indexOf(',') >= 0 && !text.endsWith("000");
            UnfitText.require(withComma != null && !meantAsGroup, "The decimal mark is a comma here. " + CHOICE);
            return withComma;
        } else if (withPoint == null || withComma == null || withPoint.equals(withComma)) {
            return withPoint != null ? withPoint : withComma;
        }
        // One separator, with three digits after it.
        boolean comma = text.indexOf(',') >= 0;
        if (style == NumberStyle.USUAL && whole) {
            return withPoint;
        } else if (style == NumberStyle.SEMICOLONS && (whole ? !comma && !text.endsWith("000") : comma)) {
            return withComma;
        }
        throw UnfitText.ambiguous("It may be " + withPoint + " or " + withComma + ". " + CHOICE);
    }

    /** Whether the text is a number with the mark of {@link NumberStyle#POINT} or {@link NumberStyle#COMMA}. */
    static boolean fits(String text, NumberStyle style) {
        return read(
                        style == NumberStyle.POINT ? WITH_POINT : WITH_COMMA,
                        text.strip().replace(MINUS_SIGN, '-'))
                != null;
    }

    private static boolean hasSeparator(String text, boolean besidesOnePoint) {
        int points = 0;
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            if (each == '.') {
                points++;
            } else if (each == ',' || ((each < '0' || each > '9') && SPACERS.indexOf(each) >= 0)) {
                return true;
            }
        }
        return points > (besidesOnePoint ? 1 : 0);
    }

    /** Null if the text has another form. */
    private static String read(Pattern form, String text) {
        Matcher parts = form.matcher(text);
        if (!parts.matches()) {
            return null;
        }
        String whole = parts.group("whole");
        String fraction = parts.group("fraction");
        if (whole.isEmpty() && (fraction == null || fraction.isEmpty())) {
            return null;
        }
        StringBuilder plain = new StringBuilder(parts.group("sign"));
        for (int i = 0; i < whole.length(); i++) {
            if (Character.isDigit(whole.charAt(i))) {
                plain.append(whole.charAt(i));
            }
        }
        if (fraction != null) {
            plain.append('.').append(fraction);
        }
        String exponent = parts.group("exponent");
        return exponent == null ? plain.toString() : plain.append(exponent).toString();
    }
}
