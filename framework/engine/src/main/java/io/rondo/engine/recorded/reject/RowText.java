package io.rondo.engine.recorded.reject;

import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.Excerpt;
import io.rondo.engine.data.bytecode.Beans;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Quotes a bad row in the message of a failure. */
public final class RowText {
    private static final int MAX_CHARS = 400;

    /** Beans may refer to each other in circles. */
    private static final int MAX_DEPTH = 3;

    private RowText() {}

    /** The text of a value. A bean without a {@code toString} is written as a record would be. */
    public static String of(Object value) {
        return of(value, 0);
    }

    private static String of(Object value, int depth) {
        if (value != null && Beans.lacksText(value.getClass())) {
            return value.getClass().getSimpleName()
                    + (depth >= MAX_DEPTH
                            ? "[…]"
                            : Beans.fields(value.getClass()).stream()
                                    .map(field -> field.getName() + "=" + of(Beans.shown(field, value), depth + 1))
                                    .collect(Collectors.joining(", ", "[", "]")));
        } else if (value instanceof List<?> list && depth < MAX_DEPTH) {
            return list.stream().map(element -> of(element, depth + 1)).collect(Collectors.joining(", ", "[", "]"));
        } else if (value == null || !value.getClass().isArray()) {
            return String.valueOf(value);
        }
        String inBrackets = Arrays.deepToString(new Object[] {value}); // which takes arrays of any type
        return inBrackets.substring(1, inBrackets.length() - 1);
    }

    /** A further line for a message; empty if the text is null. */
    public static String line(String text) {
        return text == null ? "" : "\n  The row: " + excerpt(text);
    }

    /** The text as a message may have it. */
    public static String excerpt(String text) {
        return ControlCharacters.escaped(Excerpt.shortened(text, MAX_CHARS));
    }
}
