package io.rondo.plan.bytes;

import java.nio.charset.StandardCharsets;

/**
 * Lossless UTF-8: a byte that is not part of valid UTF-8 becomes a lone surrogate from U+DC80 to U+DCFF and is written
 * back as that byte, like Python's surrogateescape (PEP 383). So any file can be read as strings and written again.
 *
 * <p>Any other lone surrogate, as {@code substring} can leave it, is written as three bytes like its neighbours in the
 * code table, and read back from them. Where that would put a low surrogate after a lone high one, the two would be
 * written as one character, so the bytes of the high one are read singly.
 */
public final class Utf8 {
    private static final int ESCAPE = 0xDC00;

    /** Between these lengths the JDK's vectorised copy and encoder are faster than a loop. */
    private static final int MIN_BULK = 16;

    private static final int MAX_BULK = 1 << 20;

    private static final int[] POWERS_OF_31 = new int[Long.BYTES + 1];

    static {
        for (int i = 0, power = 1; i < POWERS_OF_31.length; i++, power *= 31) {
            POWERS_OF_31[i] = power;
        }
    }

    private Utf8() {}

    public static String decode(byte[] bytes, int offset, int length) {
        return ByteScan.isAscii(bytes, offset, offset + length)
                ? decodeAscii(bytes, offset, length)
                : decodeAny(bytes, offset, length);
    }

    /** Decodes bytes that are known to be ASCII. */
    @SuppressWarnings("deprecation") // this constructor is exact for ASCII, and small enough to be inlined
    public static String decodeAscii(byte[] bytes, int offset, int length) {
        return new String(bytes, 0, offset, length);
    }

    /** That of the decoded string, which it makes only if the bytes are not ASCII. */
    public static int hashCode(byte[] bytes, int offset, int length) {
        int end = offset + length;
        int hash = 0;
        long signs = 0;
        int at = offset;
        for (; at + Long.BYTES <= end; at += Long.BYTES) {
            signs |= ByteScan.word(bytes, at);
            hash = hash * POWERS_OF_31[Long.BYTES] + hashCode(ByteScan.word(bytes, at));
        }
        long rest = ByteScan.partialWord(bytes, at, end - at);
        hash = hash * POWERS_OF_31[end - at] + hashCode(rest << (Long.SIZE - Byte.SIZE * (end - at)));
        return ((signs | rest) & 0x8080808080808080L) == 0
                ? hash
                : decodeAny(bytes, offset, length).hashCode();
    }

    /** That of eight characters of ASCII, the first in the lowest byte. Neighbours are joined in three steps. */
    private static int hashCode(long word) {
        long pairs = (word & 0x00FF00FF00FF00FFL) * 31 + (word >>> Byte.SIZE & 0x00FF00FF00FF00FFL);
        long halves = (pairs & 0x0000FFFF0000FFFFL) * (31 * 31) + (pairs >>> Short.SIZE & 0x0000FFFF0000FFFFL);
        return (int) halves * (31 * 31 * 31 * 31) + (int) (halves >>> Integer.SIZE);
    }

    private static String decodeAny(byte[] bytes, int offset, int length) {
        char[] chars = new char[length];
        int count = 0;
        int end = offset + length;
        for (int at = offset; at < end; ) {
            int first = bytes[at];
            if (first >= 0) {
                chars[count++] = (char) first;
                at++;
            } else if (isPair(bytes, at, end)) {
                chars[count++] = (char) ((first & 0x1F) << 6 | bytes[at + 1] & 0x3F);
                at += 2;
            } else {
                int point = longCodePoint(bytes, at, end);
                if (point >= Character.MIN_SUPPLEMENTARY_CODE_POINT) {
                    chars[count++] = Character.highSurrogate(point);
                    chars[count++] = Character.lowSurrogate(point);
                    at += 4;
                } else if (point >= 0) {
                    chars[count++] = (char) point;
                    at += 3;
                } else {
                    char half = surrogate(bytes, at, end);
                    if (!Character.isHighSurrogate(half) && count > 0 && Character.isHighSurrogate(chars[count - 1])) {
                        count = escapeHighSurrogates(bytes, at, chars, count);
                        half = 0;
                    }
                    chars[count++] = half != 0 ? half : escaped(first);
                    at += half != 0 ? 3 : 1;
                }
            }
        }
        return new String(chars, 0, count);
    }

    private static char escaped(int invalidByte) {
        return (char) (ESCAPE | invalidByte & 0xFF);
    }

    private static boolean isEscape(char c) {
        return c >= ESCAPE + 0x80 && c <= ESCAPE + 0xFF;
    }

    /** The lone surrogate that is written as the next three bytes, or 0. */
    private static char surrogate(byte[] bytes, int at, int end) {
        if (end - at < 3 || bytes[at] != (byte) 0xED || !continues(bytes[at + 1]) || !continues(bytes[at + 2])) {
            return 0;
        }
        char half = (char) (0xD000 | (bytes[at + 1] & 0x3F) << 6 | bytes[at + 2] & 0x3F);
        return isEscape(half) ? 0 : half;
    }

    /** Replaces the high surrogates with which the characters end by their bytes, and returns the new count. */
    private static int escapeHighSurrogates(byte[] bytes, int end, char[] chars, int count) {
        int kept = count;
        while (kept > 0 && Character.isHighSurrogate(chars[kept - 1])) {
            kept--;
        }
        for (int at = end - 3 * (count - kept); at < end; at++) {
            chars[kept++] = escaped(bytes[at]);
        }
        return kept;
    }

    /** Whether the bytes from {@code from} (inclusive) to {@code to} (exclusive) are valid UTF-8. */
    public static boolean isValid(byte[] bytes, int from, int to) {
        for (int at = from; at < to; ) {
            if (bytes[at] >= 0) {
                at = ByteScan.endOfAscii(bytes, at, to);
            } else if (isPair(bytes, at, to)) {
                at += 2;
            } else {
                int point = longCodePoint(bytes, at, to);
                if (point < 0) {
                    return false;
                }
                at += point >= Character.MIN_SUPPLEMENTARY_CODE_POINT ? 4 : 3;
            }
        }
        return true;
    }

    /** Whether a valid sequence of two bytes begins here. */
    private static boolean isPair(byte[] bytes, int at, int end) {
        return bytes[at] < (byte) 0xE0 && bytes[at] >= (byte) 0xC2 && at + 1 < end && continues(bytes[at + 1]);
    }

    private static boolean continues(byte next) {
        return next < (byte) 0xC0;
    }

    /** The code point of a valid sequence of three or four bytes, or -1. Overlong forms and surrogates are not valid. */
    private static int longCodePoint(byte[] bytes, int at, int end) {
        if (end - at < 3 || !continues(bytes[at + 1]) || !continues(bytes[at + 2])) {
            return -1;
        }
        int point = (bytes[at] & 0x0F) << 12 | (bytes[at + 1] & 0x3F) << 6 | bytes[at + 2] & 0x3F;
        if ((bytes[at] & 0xF0) == 0xE0) {
            return point >= 0x800 && !Character.isSurrogate((char) point) ? point : -1;
        } else if ((bytes[at] & 0xF0) != 0xF0 || end - at < 4 || !continues(bytes[at + 3])) {
            return -1;
        }
        point = point << 6 | bytes[at + 3] & 0x3F;
        return Character.isSupplementaryCodePoint(point) ? point : -1;
    }

    public static void encode(String text, ByteOutput out) {
        if (text.length() < MIN_BULK || text.length() > MAX_BULK) {
            encodeByCharacter(text, out);
        } else if (!isLatin1(text) || !copyAscii(text, out)) {
            encodeInBulk(text, out);
        }
    }

    /** The optimising compiler drops this loop for a compact string, which has one byte for each character. */
    private static boolean isLatin1(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0xFF) {
                return false;
            }
        }
        return true;
    }

    /** Copies a text that has passed {@link #isLatin1}. Returns false, and keeps the position, if it is not ASCII. */
    @SuppressWarnings("deprecation") // this getBytes is exact for Latin-1, and needs no array in between
    private static boolean copyAscii(String text, ByteOutput out) {
        int length = text.length();
        out.ensure(length);
        text.getBytes(0, length, out.bytes, out.position);
        if (!ByteScan.isAscii(out.bytes, out.position, out.position + length)) {
            return false;
        }
        out.position += length;
        return true;
    }

    private static void encodeInBulk(String text, ByteOutput out) {
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        // The JDK writes a question mark for a lone surrogate.
        if (ByteScan.indexOf('?', encoded, 0, encoded.length) < 0
                || text.equals(new String(encoded, StandardCharsets.UTF_8))) {
            out.write(encoded, 0, encoded.length);
        } else {
            encodeSlowly(text, 0, out);
        }
    }

    private static void encodeByCharacter(String text, ByteOutput out) {
        int length = text.length();
        out.ensure(length);
        byte[] bytes = out.bytes;
        int at = out.position;
        for (int i = 0; i < length; i++) {
            char c = text.charAt(i);
            if (c >= 0x80) {
                out.position = at;
                encodeSlowly(text, i, out);
                return;
            }
            bytes[at++] = (byte) c;
        }
        out.position = at;
    }

    private static void encodeSlowly(String text, int from, ByteOutput out) {
        int length = text.length();
        for (int i = from; i < length; i++) {
            char c = text.charAt(i);
            out.ensure(4);
            byte[] bytes = out.bytes;
            int at = out.position;
            if (c < 0x80) {
                bytes[at++] = (byte) c;
            } else if (c < 0x800) {
                bytes[at++] = (byte) (0xC0 | c >> 6);
                bytes[at++] = (byte) (0x80 | c & 0x3F);
            } else if (Character.isHighSurrogate(c) && i + 1 < length && Character.isLowSurrogate(text.charAt(i + 1))) {
                int point = Character.toCodePoint(c, text.charAt(++i));
                bytes[at++] = (byte) (0xF0 | point >> 18);
                bytes[at++] = (byte) (0x80 | point >> 12 & 0x3F);
                bytes[at++] = (byte) (0x80 | point >> 6 & 0x3F);
                bytes[at++] = (byte) (0x80 | point & 0x3F);
            } else if (isEscape(c)) {
                bytes[at++] = (byte) c;
            } else {
                bytes[at++] = (byte) (0xE0 | c >> 12);
                bytes[at++] = (byte) (0x80 | c >> 6 & 0x3F);
                bytes[at++] = (byte) (0x80 | c & 0x3F);
            }
            out.position = at;
        }
    }
}
