package io.rondo.formats.json;

import io.rondo.plan.bytes.ByteScan;
import java.io.IOException;
import java.io.InputStream;

/**
 * A JSON text in which the elements of arrays are emptied: {@code {"a":[{"b":1},[2],3]}} becomes {@code {"a":[{},[],3]}}.
 * It only counts quotes and brackets, and so is several times faster than a parser that skips those elements. It does
 * not notice bad syntax in what it leaves out.
 */
final class JsonOutline extends InputStream {
    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final long SEVEN_BITS = 0x7F * EACH_BYTE;

    private final JsonText text;
    private boolean inString;
    private boolean escaped;

    /** Only objects lie around an array that is kept, so at most one is open. */
    private boolean inArray;

    /** How many brackets are open within an element, its own included. */
    private long depth;

    JsonOutline(JsonText text) {
        this.text = text;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        int kept = offset;
        while (kept == offset && length > 0) {
            int end = offset + text.read(target, offset, length);
            if (end == offset) {
                return -1;
            }
            for (int at = skipPlain(target, offset, end); at < end; at = skipPlain(target, at + 1, end)) {
                if (keeps(target[at])) {
                    target[kept++] = target[at];
                }
            }
        }
        return kept - offset;
    }

    /** Within an element, goes up to the next bracket or backslash, eight bytes at a time. */
    private int skipPlain(byte[] bytes, int from, int end) {
        if (depth == 0 || escaped) {
            return from;
        }
        long quotes = 0;
        int at = from;
        for (long stops = 0; stops == 0 && end - at >= Long.BYTES; at += Long.numberOfTrailingZeros(stops) >>> 3) {
            long word = ByteScan.word(bytes, at);
            long folded = word | ' ' * EACH_BYTE; // makes braces of square brackets
            stops = equalBytes(folded, '{') | equalBytes(folded, '}') | equalBytes(word, '\\');
            quotes ^= equalBytes(word, '"') & (Long.lowestOneBit(stops) - 1);
        }
        inString ^= Long.bitCount(quotes) % 2 == 1;
        return at;
    }

    /** The high bit of each byte that is this character. */
    private static long equalBytes(long word, char character) {
        long differences = word ^ character * EACH_BYTE;
        return ~((differences & SEVEN_BITS) + SEVEN_BITS | differences | SEVEN_BITS);
    }

    private boolean keeps(byte next) {
        if (inString) {
            inString = escaped || next != '"';
            escaped = !escaped && next == '\\';
        } else if (next == '"') {
            inString = true;
        } else if (next == '{' || next == '[') {
            if (inArray) {
                return ++depth == 1;
            }
            inArray = next == '[';
        } else if (next == '}' || next == ']') {
            if (depth > 0) {
                return --depth == 0;
            }
            inArray = false;
        }
        return depth == 0;
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
