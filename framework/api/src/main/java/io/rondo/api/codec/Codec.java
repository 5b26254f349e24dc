package io.rondo.api.codec;

import java.util.List;

/**
 * Encodes and decodes the values of a type. The bytes may differ between releases, so do not keep them.
 *
 * @deprecated use an {@link Encoder} to measure values, and a format to store them
 */
@Deprecated
public interface Codec<T> extends Encoder<T> {
    /** Reads from the input's position to its limit. */
    T read(ByteInput in);

    /** Whether encodings, compared as unsigned bytes, are in the order of their values. */
    boolean ordered();

    String name();

    /** Whether an encoding is the bytes of a String, {@code byte[]} or {@link ByteView}, and nothing else. */
    default boolean plain() {
        return false;
    }

    /** The length of every encoding, or -1 if lengths differ. */
    default int fixedLength() {
        return -1;
    }

    /** The length of the prefix of an encoding that decides its group. */
    default int groupLength(byte[] bytes, int offset, int length) {
        return length;
    }

    /** Finds codecs. Implemented by the engine. */
    interface Finder {
        <T> Codec<T> key(Class<T> type);

        <T> Codec<T> grouped(Codec<T> codec, List<String> components);
    }
}
