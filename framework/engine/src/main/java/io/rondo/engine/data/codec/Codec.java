package io.rondo.engine.data.codec;

import io.rondo.api.codec.ByteView;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.Arrays;
import java.util.Optional;

/**
 * Encodes and decodes values of a type. A codec may read to the end of its input; the caller sets the limit.
 *
 * <p>If {@link #ordered} is true, the order of values equals the order of their encodings as unsigned bytes, where a
 * prefix comes first. Equal values always have equal encodings, since grouping compares bytes.
 */
public interface Codec<T> {
    void write(T value, ByteOutput out);

    /** Reads from the input's position to its limit. */
    T read(ByteInput in);

    default boolean ordered() {
        return false;
    }

    /**
     * The order in which a shuffle sorts and merges encoded keys, if it is not that of their bytes. Keys that have one
     * cannot be folded or cut into ranges.
     */
    default Optional<EncodedOrder> order() {
        return Optional.empty();
    }

    /** The type's name, part of the plan's fingerprint. */
    String name();

    /**
     * Whether an encoding consists of the value's own bytes only, as in text and binary records, and the type is
     * String, {@code byte[]} or {@link ByteView}. Then a view of the bytes can replace the value if no user code needs
     * it. Of a key, that holds only if the encoding begins with another byte than 0; see {@link NullKeyCodec}.
     */
    default boolean plain() {
        return false;
    }

    /** The length of all encodings, or -1 if they differ. */
    default int fixedLength() {
        return -1;
    }

    /**
     * The length of the prefix of an encoded key that determines its group, for keys that are grouped by some
     * components. The whole length by default.
     */
    default int groupLength(byte[] bytes, int offset, int length) {
        return length;
    }

    /** The length of the prefix of an encoded key whose hash chooses its partition. */
    default int hashedLength(byte[] bytes, int offset, int length) {
        return groupLength(bytes, offset, length);
    }

    /** The encoding of a value, in an array of its own. */
    default byte[] encode(T value) {
        ByteOutput out = new ByteOutput(32);
        write(value, out);
        return Arrays.copyOf(out.bytes, out.position);
    }

    /** The value of an encoding. It may be a view of the array. */
    default T decode(byte[] bytes) {
        return read(new ByteInput().reset(bytes, 0, bytes.length));
    }

    /** A copy that shares nothing mutable with a value other than null. It may keep what has no encoding. */
    default T copy(T value) {
        return decode(encode(value));
    }
}
