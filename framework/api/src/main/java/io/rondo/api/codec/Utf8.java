package io.rondo.api.codec;

/**
 * Converts between strings and UTF-8, and preserves bytes that are not valid UTF-8.
 *
 * @deprecated use {@link ByteView#toString}, and {@code Codecs.value(String.class)}
 */
@Deprecated
public final class Utf8 {
    private Utf8() {}

    public static String decode(byte[] bytes, int offset, int length) {
        return io.rondo.plan.bytes.Utf8.decode(bytes, offset, length);
    }

    public static void encode(String text, ByteOutput out) {
        var encoded = new io.rondo.plan.bytes.ByteOutput(text.length());
        io.rondo.plan.bytes.Utf8.encode(text, encoded);
        out.write(encoded.bytes, 0, encoded.position);
    }
}
