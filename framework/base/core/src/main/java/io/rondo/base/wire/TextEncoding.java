package io.rondo.base.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rondo.base.text.Surrogates;
import java.io.ByteArrayOutputStream;

/**
 * Encodes strings as UTF-8, including lone surrogates. A program that cuts a string may create one, and so does
 * reading a line that is not UTF-8. UTF-8 has no bytes for it, and a message that cannot be encoded would be retried
 * for ever. So a lone surrogate is written as three bytes, as in <a
 * href="https://simonsapin.github.io/wtf-8/">WTF-8</a>, and read back unchanged.
 */
final class TextEncoding {
    private static final int SURROGATES_BEGIN = 0xED;
    private static final int SURROGATES_FROM = 0xA0;
    private static final int SURROGATE_BYTES = 3;

    private TextEncoding() {}

    static byte[] encode(String text) {
        int next = Surrogates.lone(text, 0);
        if (next == text.length()) {
            return text.getBytes(UTF_8);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length() + SURROGATE_BYTES);
        int from = 0;
        while (next < text.length()) {
            bytes.writeBytes(text.substring(from, next).getBytes(UTF_8));
            char lone = text.charAt(next);
            bytes.write(0xE0 | lone >> 12);
            bytes.write(0x80 | lone >> 6 & 0x3F);
            bytes.write(0x80 | lone & 0x3F);
            from = next + 1;
            next = Surrogates.lone(text, from);
        }
        bytes.writeBytes(text.substring(from).getBytes(UTF_8));
        return bytes.toByteArray();
    }

    static String decode(byte[] bytes) {
        int next = nextSurrogate(bytes, 0);
        if (next == bytes.length) {
            return new String(bytes, UTF_8);
        }
        StringBuilder text = new StringBuilder(bytes.length);
        int from = 0;
        while (next < bytes.length) {
            text.append(new String(bytes, from, next - from, UTF_8));
            text.append((char) (0xD000 | (bytes[next + 1] & 0x3F) << 6 | bytes[next + 2] & 0x3F));
            from = next + SURROGATE_BYTES;
            next = nextSurrogate(bytes, from);
        }
        return text.append(new String(bytes, from, bytes.length - from, UTF_8)).toString();
    }

    private static int nextSurrogate(byte[] bytes, int from) {
        for (int i = from; i + SURROGATE_BYTES <= bytes.length; i++) {
            if ((bytes[i] & 0xFF) == SURROGATES_BEGIN && (bytes[i + 1] & 0xFF) >= SURROGATES_FROM) {
                return i;
            }
        }
        return bytes.length;
    }
}
