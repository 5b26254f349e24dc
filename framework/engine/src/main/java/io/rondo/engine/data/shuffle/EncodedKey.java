package io.rondo.engine.data.shuffle;

/** Stands for a key that the shuffle's codec has encoded already. It is valid while it is emitted. */
public final class EncodedKey {
    public byte[] bytes;
    public int offset;
    public int length;
}
