package io.rondo.jdbc.sql;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The type of a column, as its database describes it.
 *
 * @param name in lower case and without numbers, such as {@code timestamp with time zone} or {@code int unsigned}
 * @param size the first number: a length, the digits of a decimal, or those of a second's fraction; -1 if there is none
 * @param scale the second number; 0 if there is only one, and {@link #ANY_SCALE} if there is none
 * @param array whether the column holds arrays of this type
 */
public record SqlType(String text, String name, int size, int scale, boolean array) {
    public static final int ANY_SCALE = Integer.MAX_VALUE;

    private static final Pattern NUMBERS = Pattern.compile("([^(]*)\\((\\d+)(?:, ?(-?\\d+))?\\)(.*)");

    public static SqlType of(String text, boolean array) {
        String lower = text.toLowerCase(Locale.ROOT);
        Matcher parts = NUMBERS.matcher(lower);
        if (!parts.matches()) {
            return new SqlType(text, lower.split("\\(", 2)[0], -1, ANY_SCALE, array);
        }
        int scale = parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3));
        return new SqlType(text, parts.group(1) + parts.group(4), Integer.parseInt(parts.group(2)), scale, array);
    }

    /** The first word of the name. */
    public String kind() {
        return name.split(" ", 2)[0];
    }

    /** Whether the other type holds values alike. The width with which MariaDB shows a whole number does not count. */
    public boolean holdsAs(SqlType other) {
        return kind().equals(other.kind())
                && array == other.array
                && (kind().endsWith("int") || (size == other.size && scale == other.scale));
    }

    @Override
    public String toString() {
        return array ? text + "[]" : text;
    }
}
