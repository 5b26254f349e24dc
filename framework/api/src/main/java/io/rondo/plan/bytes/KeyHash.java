package io.rondo.plan.bytes;

/** Chooses the reducer of a key by a hash of its bytes, which is the same in every JVM, unlike {@code hashCode()}. */
public final class KeyHash {

    private static final long FACTOR = 0x9E3779B97F4A7C15L;

    private KeyHash() {}

    /** A 64-bit hash: multiplies and mixes eight bytes at a time, with the final step of MurmurHash3. */
    public static long hash(byte[] bytes, int offset, int length) {
        long hash = length * FACTOR;
        int at = offset;
        int end = offset + length;
        for (; at + 8 <= end; at += 8) {
            hash = (hash ^ ByteScan.word(bytes, at)) * FACTOR;
            hash ^= hash >>> 32;
        }
        hash = (hash ^ ByteScan.partialWord(bytes, at, end - at)) * FACTOR;
        hash ^= hash >>> 33;
        hash *= 0xff51afd7ed558ccdL;
        return hash ^ hash >>> 33;
    }

    /** The partition of a key, from 0 (inclusive) to {@code parts} (exclusive). */
    public static int partition(byte[] bytes, int offset, int length, int parts) {
        return parts == 1 ? 0 : (int) ((hash(bytes, offset, length) >>> 32) * parts >>> 32);
    }
}
