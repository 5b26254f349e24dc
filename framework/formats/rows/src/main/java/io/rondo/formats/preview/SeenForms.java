package io.rondo.formats.preview;

import io.rondo.formats.row.NumberStyle;
import io.rondo.formats.text.PlainTimes;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;

/** Tells the plain numbers and times that differ from an earlier one only in digits, and so fit the same types. */
final class SeenForms {
    /** A double keeps this many digits. */
    private static final int LONGEST_NUMBER = 15;

    private static final int END_OF_DATE = "2024-01-31".length();
    private static final int END_OF_MICROS = "2024-01-31T10:00:00.000000".length();

    private final BitSet numbers = new BitSet();
    private final Set<String> times = new HashSet<>();

    /** The form of a number such as -12.5 is its sign, its lengths, and whether its first digit and its fraction are zero. */
    boolean repeatsNumber(String text, NumberStyle style) {
        int length = text.length();
        int first = text.startsWith("-") ? 1 : 0;
        if (length == first || length > LONGEST_NUMBER) {
            return false;
        }
        int point = length;
        boolean hasFraction = false;
        for (int at = first; at < length; at++) {
            char each = text.charAt(at);
            if (each == '.' && point == length) {
                point = at;
            } else if (each < '0' || each > '9') {
                return false;
            }
            hasFraction |= at > point && each != '0';
        }
        int lengths = (style.ordinal() * (LONGEST_NUMBER + 1) + length) * (LONGEST_NUMBER + 1) + point;
        int form = lengths << 3 | first << 2 | (text.charAt(first) == '0' ? 2 : 0) | (hasFraction ? 1 : 0);
        boolean seen = numbers.get(form);
        numbers.set(form);
        return seen;
    }

    /** The digits of an offset and of nanoseconds belong to the form. */
    boolean repeatsTime(String text) {
        byte[] form = text.getBytes(StandardCharsets.ISO_8859_1);
        if (!PlainTimes.isDateOrTimestamp(form)) {
            return false;
        }
        for (int at = 0; at < Math.min(form.length, END_OF_MICROS); at++) {
            if (at > END_OF_DATE && (form[at] == '+' || form[at] == '-')) {
                break;
            }
            form[at] = form[at] >= '0' && form[at] <= '9' ? (byte) '0' : form[at];
        }
        return !times.add(new String(form, StandardCharsets.ISO_8859_1));
    }
}
