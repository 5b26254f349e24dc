package io.rondo.base.text;

import java.util.HexFormat;
import java.util.Map;

/** Writes JSON (RFC 8259). */
public final class Json {
    private Json() {}

    /** Returns one line of JSON for maps, lists, numbers, booleans and null. Any other value becomes a string. */
    public static String of(Object value) {
        StringBuilder text = new StringBuilder();
        append(text, value);
        return text.toString();
    }

    private static void append(StringBuilder text, Object value) {
        String comma = "";
        if (value instanceof JsonObject object) {
            append(text, object.fields());
        } else if (value instanceof Map<?, ?> map) {
            text.append('{');
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                text.append(comma).append(quote(String.valueOf(entry.getKey()))).append(':');
                append(text, entry.getValue());
                comma = ",";
            }
            text.append('}');
        } else if (value instanceof Iterable<?> list) {
            text.append('[');
            for (Object element : list) {
                text.append(comma);
                append(text, element);
                comma = ",";
            }
            text.append(']');
        } else if (value instanceof Number || value instanceof Boolean || value == null) {
            text.append(value);
        } else {
            text.append(quote(value.toString()));
        }
    }

    /** Returns a string in quotes, with characters that every encoding of JSON has. Returns {@code null} for null. */
    public static String quote(String value) {
        return quote(value, true);
    }

    /** The same with surrogates as they are, for a caller that encodes the text in UTF-8 and deals with lone ones. */
    public static String quoteForUtf8(String value) {
        return quote(value, false);
    }

    private static String quote(String value, boolean escapesSurrogates) {
        if (value == null) {
            return "null";
        }
        StringBuilder text = new StringBuilder(value.length() + 2).append('"');
        int copied = 0;
        for (int at = 0; at < value.length(); at++) {
            char c = value.charAt(at);
            if (needsEscape(c) || (escapesSurrogates && Character.isSurrogate(c))) {
                text.append(value, copied, at).append(escape(c));
                copied = at + 1;
            }
        }
        return text.append(value.substring(copied)).append('"').toString();
    }

    /** Whether a string cannot hold this character as it is. Only characters of ASCII need an escape. */
    public static boolean needsEscape(char c) {
        return c == '"' || c == '\\' || c < ' ';
    }

    public static String escape(char c) {
        return switch (c) {
            case '"' -> "\\\"";
            case '\\' -> "\\\\";
            default -> "\\u" + HexFormat.of().toHexDigits(c);
        };
    }
}
