package io.rondo.engine.data.shuffle;

import io.rondo.plan.bytes.ByteScan;
import io.rondo.plan.bytes.KeyHash;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Hashes keys for tables in memory. Whoever fills a key column and knows a table's hash can give all keys one slot, and
 * the table then takes quadratic time. So these hashes begin with a number that each JVM draws for itself.
 *
 * <p>No result may depend on them: a table that uses them lists its keys in their order of arrival, or sorts them.
 * {@link KeyHash} is for what all JVMs must agree on.
 */
public final class TableHash {
    public static final long SEED = ThreadLocalRandom.current().nextLong();

    /** Knuth's multiplier for 64 bits. It is positive, so only the other factor needs a correction of its sign. */
    private static final long FACTOR = 0x5851F42D4C957F2DL;

    private static final int CHARS_PER_WORD = Long.BYTES / Character.BYTES;

    private TableHash() {}

    /**
     * Adds a word to a hash: the two halves of an unsigned product of 128 bits, laid over each other. With the lower
     * half alone, or a signed product, there are changes of a word that the next word undoes, whatever the seed.
     */
    public static long add(long hash, long word) {
        long bits = hash ^ word;
        long upper = Math.multiplyHigh(bits, FACTOR) + (bits >> (Long.SIZE - 1) & FACTOR);
        return upper ^ bits * FACTOR;
    }

    public static long of(byte[] bytes, int offset, int length) {
        return add(SEED, bytes, offset, length);
    }

    public static long add(long hash, byte[] bytes, int offset, int length) {
        int at = offset;
        int end = offset + length;
        for (; at + Long.BYTES <= end; at += Long.BYTES) {
            hash = add(hash, ByteScan.word(bytes, at));
        }
        return add(add(hash, ByteScan.partialWord(bytes, at, end - at)), length);
    }

    public static long add(long hash, String text) {
        int length = text.length();
        int at = 0;
        for (; at + CHARS_PER_WORD <= length; at += CHARS_PER_WORD) {
            long lower = text.charAt(at) | (long) text.charAt(at + 1) << Character.SIZE;
            long upper = text.charAt(at + 2) | (long) text.charAt(at + 3) << Character.SIZE;
            hash = add(hash, lower | upper << Integer.SIZE);
        }
        long rest = length;
        for (; at < length; at++) {
            rest = rest << Character.SIZE | text.charAt(at);
        }
        return add(hash, rest);
    }
}
