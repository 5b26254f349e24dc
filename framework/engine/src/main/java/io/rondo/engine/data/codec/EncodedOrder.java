package io.rondo.engine.data.codec;

/** Compares encoded keys whose bytes do not sort by themselves. It may keep state, so it is for one thread. */
@FunctionalInterface
public interface EncodedOrder {
    /** Negative, zero or positive as the first key comes before, with or after the second. */
    int compare(byte[] a, int aOffset, int aLength, byte[] b, int bOffset, int bLength);
}
