package io.rondo.formats.json;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.rondo.formats.row.BadValue;
import io.rondo.plan.bytes.ByteScan;
import io.rondo.plan.bytes.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Finds the tokens of a line in its bytes. It takes only what Jackson is certain to take: strict JSON and NaN,
 * within the parser's limits. For all else it throws a {@link BadValue} that nobody is to see.
 *
 * <p>It checks no bounds. The line must be valid UTF-8 and end in a line feed, which is part of no token, and a word must follow that.
 */
final class LineTokens {
    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    /** The letters that may follow a backslash, except u, and what they stand for. */
    private static final String ESCAPES = "\"\\/bfnrt";

    private static final String ESCAPED = "\"\\/\b\f\n\r\t";
    private static final int UNIT_ESCAPE_BYTES = 6;

    private final int maxString;
    private final int maxName;
    private final int maxNumber;

    byte[] bytes;

    /** The first byte that has not been read. */
    int at;

    /** The text of the last name or single value, without quotes. */
    int start;

    int end;

    /** Whether that text is ASCII without escapes. */
    boolean plain;

    /** Whether it has an escape. */
    boolean escaped;

    LineTokens(StreamReadConstraints limits) {
        maxString = limits.getMaxStringLength();
        maxName = Math.min(maxString, limits.getMaxNameLength());
        maxNumber = Math.min(maxString, limits.getMaxNumberLength());
    }

    static BadValue unusual() {
        return new BadValue("the line is left to the parser");
    }

    private static void require(boolean usual) {
        if (!usual) {
            throw unusual();
        }
    }

    /** Moves to the next byte that is no space, and returns it. */
    byte peek() {
        byte next = bytes[at];
        while (next <= ' ' && LineRows.isSpace(next)) {
            next = bytes[++at];
        }
        return next;
    }

    /** Reads a single value, or the start of an array or object. */
    JsonToken nextValue() {
        byte first = peek();
        if (first == '"') {
            string(maxString);
            return JsonToken.VALUE_STRING;
        } else if (first == '{' || first == '[') {
            at++;
            return first == '{' ? JsonToken.START_OBJECT : JsonToken.START_ARRAY;
        }
        start = at;
        JsonToken token = switch (first) {
            case 't' -> word("true", JsonToken.VALUE_TRUE);
            case 'f' -> word("false", JsonToken.VALUE_FALSE);
            case 'n' -> word("null", JsonToken.VALUE_NULL);
            case 'N' -> word("NaN", JsonToken.VALUE_NUMBER_FLOAT);
            default -> number();
        };
        end = at;
        plain = true;
        escaped = false;
        require(end - start <= maxNumber);
        return token;
    }

    /** Reads up to the value of an object's next member, whose name is then the text; false after the object's end. */
    boolean nextMember(boolean first) {
        if (!goesOn(first, '}')) {
            return false;
        }
        require(peek() == '"');
        string(maxName);
        require(peek() == ':');
        at++;
        return true;
    }

    /** Reads up to an array's next element; false after the array's end. */
    boolean nextElement(boolean first) {
        return goesOn(first, ']');
    }

    private boolean goesOn(boolean first, char closing) {
        byte next = peek();
        if (next == closing) {
            at++;
            return false;
        } else if (!first) {
            require(next == ',');
            at++;
        }
        return true;
    }

    /** Checks and passes over a value of up to 63 levels. */
    void skipValue() {
        // Below the highest bit, there is one for each open level: 1 for an object, and 0 for an array.
        long open = 1;
        do {
            JsonToken token = nextValue();
            boolean first = token == JsonToken.START_OBJECT || token == JsonToken.START_ARRAY;
            if (first) {
                require(open > 0);
                open = open << 1 | (token == JsonToken.START_OBJECT ? 1 : 0);
            }
            while (open != 1 && !((open & 1) == 1 ? nextMember(first) : nextElement(first))) {
                open >>>= 1;
                first = false;
            }
        } while (open != 1);
    }

    private JsonToken word(String word, JsonToken token) {
        for (int i = 0; i < word.length(); i++) {
            require(bytes[at++] == word.charAt(i));
        }
        return token;
    }

    private JsonToken number() {
        int first = bytes[at] == '-' ? at + 1 : at;
        int point = bytes[first] == '0' ? first + 1 : afterDigits(first);
        at = bytes[point] == '.' ? afterDigits(point + 1) : point;
        if (bytes[at] == 'e' || bytes[at] == 'E') {
            at = afterDigits(bytes[at + 1] == '+' || bytes[at + 1] == '-' ? at + 2 : at + 1);
        }
        return at == point ? JsonToken.VALUE_NUMBER_INT : JsonToken.VALUE_NUMBER_FLOAT;
    }

    private int afterDigits(int from) {
        int next = from;
        while (bytes[next] >= '0' && bytes[next] <= '9') {
            next++;
        }
        require(next > from);
        return next;
    }

    /** Reads the string whose opening quote is next. */
    private void string(int maxBytes) {
        byte[] line = bytes;
        int next = at + 1;
        start = next;
        plain = true;
        escaped = false;
        while (true) {
            long stops = stops(ByteScan.word(line, next));
            if (stops == 0) {
                next += Long.BYTES;
                continue;
            }
            next += Long.numberOfTrailingZeros(stops) >>> 3;
            if (line[next] == '"') {
                break;
            }
            next = afterSpecial(next);
        }
        end = next;
        at = next + 1;
        require(end - start <= maxBytes);
    }

    /**
     * The lowest bit of the result is in the first byte that is a quote, a backslash, a control character or not ASCII.
     * An exclusive or with 2 puts the quote right after the control characters, so one subtraction finds both.
     */
    private static long stops(long word) {
        return (((word ^ 2 * EACH_BYTE) - 0x21 * EACH_BYTE) | ((word ^ '\\' * EACH_BYTE) - EACH_BYTE) | word)
                & HIGH_BITS;
    }

    /** Passes over an escape, or over characters that are not ASCII. */
    private int afterSpecial(int from) {
        plain = false;
        if (bytes[from] == '\\') {
            escaped = true;
            return afterEscape(from);
        }
        require(bytes[from] < 0); // and so no control character
        int next = from + 1;
        while (bytes[next] < 0) {
            next++;
        }
        return next;
    }

    private int afterEscape(int from) {
        if (bytes[from + 1] != 'u') {
            require(ESCAPES.indexOf(bytes[from + 1]) >= 0);
            return from + 2;
        }
        char unit = unit(from);
        int next = from + UNIT_ESCAPE_BYTES;
        if (!Character.isSurrogate(unit)) {
            return next;
        }
        require(bytes[next] == '\\' && bytes[next + 1] == 'u' && Character.isSurrogatePair(unit, unit(next)));
        return next + UNIT_ESCAPE_BYTES;
    }

    /** The character of an escape with four digits. */
    private char unit(int backslash) {
        int unit = 0;
        for (int i = backslash + 2; i < backslash + UNIT_ESCAPE_BYTES; i++) {
            require(HexFormat.isHexDigit(bytes[i]));
            unit = unit << 4 | HexFormat.fromHexDigit(bytes[i]);
        }
        return (char) unit;
    }

    String text() {
        return plain ? Utf8.decodeAscii(bytes, start, end - start) : unescaped();
    }

    private String unescaped() {
        int backslash = ByteScan.indexOf('\\', bytes, start, end);
        if (backslash < 0) {
            return decode(start, end);
        }
        StringBuilder text = new StringBuilder(end - start);
        int next = start;
        for (; backslash >= 0; backslash = ByteScan.indexOf('\\', bytes, next, end)) {
            if (next < backslash) {
                text.append(decode(next, backslash));
            }
            byte letter = bytes[backslash + 1];
            text.append(letter == 'u' ? unit(backslash) : ESCAPED.charAt(ESCAPES.indexOf(letter)));
            next = backslash + (letter == 'u' ? UNIT_ESCAPE_BYTES : 2);
        }
        return text.append(decode(next, end)).toString();
    }

    private String decode(int from, int to) {
        return new String(bytes, from, to - from, StandardCharsets.UTF_8);
    }
}
