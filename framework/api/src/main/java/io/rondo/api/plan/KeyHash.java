package io.rondo.api.plan;

/**
 * A hash of bytes that is the same in every JVM.
 *
 * @deprecated leave out the {@link io.rondo.api.Partitioner} to have keys hashed, or give it a hash of your own
 */
@Deprecated
public final class KeyHash {
    private KeyHash() {}

    public static long hash(byte[] bytes, int offset, int length) {
        return io.rondo.plan.bytes.KeyHash.hash(bytes, offset, length);
    }

    /** From 0 (inclusive) to {@code parts} (exclusive). */
    public static int partition(byte[] bytes, int offset, int length, int parts) {
        return io.rondo.plan.bytes.KeyHash.partition(bytes, offset, length, parts);
    }
}
