package io.rondo.engine.data.shuffle;

import io.rondo.engine.data.codec.Codec;
import java.util.Arrays;

/** Stands for a key, or a value, that the shuffle's codec has encoded already. It is valid while it is emitted. */
public final class EncodedKey {
    public byte[] bytes;
    public int offset;
    public int length;
    private final Codec<Object> codec;

    public EncodedKey(Codec<Object> codec) {
        this.codec = codec;
    }

    public EncodedKey set(byte[] array, int start, int end) {
        bytes = array;
        offset = start;
        length = end - start;
        return this;
    }

    public Object decode() {
        return codec.decode(Arrays.copyOfRange(bytes, offset, offset + length));
    }
}
