package io.rondo.plan.bytes;

import java.nio.charset.StandardCharsets;

/**
 * Lossless UTF-8: a byte that is not part of valid UTF-8 becomes a lone surrogate from U+DC80 to U+DCFF and is written
 * back as that byte, like Python's surrogateescape (PEP 383). So any file can be read as strings and written again.
 * Other lone surrogates, which valid text does not have, are written as three such bytes each.
 */
public final class Utf8 {
    private static final int ESCAPE = 0xDC00;

    /** Between these lengths the JDK's vectorised copy and encoder are faster than a loop. */
    private static final int MIN_BULK = 16;

    private static final int MAX_BULK = 1 << 20;

    private Utf8() {}

    public static String decode(byte[] bytes, int offset, int length) {
        return ByteScan.isAscii(bytes, offset, offset + length)
                ? decodeAscii(bytes, offset, length)
                : decodeSlowly(bytes, offset, length);
    }

    /** Decodes bytes that are known to be ASCII. */
    @SuppressWarnings("deprecation") // this constructor is exact for ASCII, and small enough to be inlined
    public static String decodeAscii(byte[] bytes, int offset, int length) {
        return new String(bytes, 0, offset, length);
    }

    private static String decodeSlowly(byte[] bytes, int offset, int length) {
        char[] chars = new char[length];
        int count = 0;
        int end = offset + length;
        for (int i = offset; i < end; ) {
            int size = validSequence(bytes, i, end);
            if (size == 0) {
                chars[count++] = (char) (ESCAPE | bytes[i++] & 0xFF);
                continue;
            }
            int point = codePoint(bytes, i, size);
            if (point < 0x10000) {
                chars[count++] = (char) point;
            } else {
                chars[count++] = Character.highSurrogate(point);
                chars[count++] = Character.lowSurrogate(point);
            }
            i += size;
        }
        return new String(chars, 0, count);
    }

    /** Whether the bytes from {@code from} (inclusive) to {@code to} (exclusive) are valid UTF-8. */
    public static boolean isValid(byte[] bytes, int from, int to) {
        for (int at = from, size; at < to; at += size) {
            boolean asciiWord = to - at >= Long.BYTES && (ByteScan.word(bytes, at) & 0x8080808080808080L) == 0;
            size = asciiWord ? Long.BYTES : bytes[at] >= 0 ? 1 : validSequence(bytes, at, to);
            if (size == 0) {
                return false;
            }
        }
        return true;
    }

    /** The length of the valid UTF-8 sequence at this position, or 0. Overlong forms and surrogates are not valid. */
    private static int validSequence(byte[] bytes, int at, int end) {
        int b = bytes[at] & 0xFF;
        int size = b < 0x80 ? 1 : b < 0xC2 ? 0 : b < 0xE0 ? 2 : b < 0xF0 ? 3 : b < 0xF5 ? 4 : 0;
        if (size == 0 || at + size > end) {
            return 0;
        }
        for (int i = 1; i < size; i++) {
            if ((bytes[at + i] & 0xC0) != 0x80) {
                return 0;
            }
        }
        int point = codePoint(bytes, at, size);
        boolean wellFormed =
                switch (size) {
                    case 3 -> point >= 0x800 && (point < 0xD800 || point > 0xDFFF);
                    case 4 -> point >= 0x10000 && point <= 0x10FFFF;
                    default -> true;
                };
        return wellFormed ? size : 0;
    }

    private static int codePoint(byte[] bytes, int at, int size) {
        return switch (size) {
            case 1 -> bytes[at];
            case 2 -> (bytes[at] & 0x1F) << 6 | bytes[at + 1] & 0x3F;
            case 3 -> (bytes[at] & 0x0F) << 12 | (bytes[at + 1] & 0x3F) << 6 | bytes[at + 2] & 0x3F;
            default ->
                (bytes[at] & 0x07) << 18
                        | (bytes[at + 1] & 0x3F) << 12
                        | (bytes[at + 2] & 0x3F) << 6
                        | bytes[at + 3] & 0x3F;
        };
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
            } else if (c >= ESCAPE + 0x80 && c <= ESCAPE + 0xFF) {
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
