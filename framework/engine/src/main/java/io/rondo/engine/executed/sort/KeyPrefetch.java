package io.rondo.engine.executed.sort;

/**
 * Reads sorted records into the cache shortly before they are written: their beginning, middle and end. They lie
 * scattered, and short loops without dependent reads let the misses overlap.
 */
public final class KeyPrefetch {
    private static final int BATCH = 64;

    private final KeySort.Keys keys;
    private final int[] pointers;
    private final int[] starts = new int[BATCH];
    private final int[] lengths = new int[BATCH];
    /** The first index whose record has not been read. */
    private int ahead;
    /** The sum of the bytes that were read. Without it, the compiler would not read them. */
    @SuppressWarnings("unused")
    private int touched;

    public KeyPrefetch(KeySort.Keys keys, int[] pointers) {
        this.keys = keys;
        this.pointers = pointers;
    }

    /** The pointer at an index. Those up to {@code end} (exclusive) are sorted, and are asked for next. */
    public int pointer(int index, int end) {
        if (index >= ahead) {
            read(index, Math.min(BATCH, end - index));
        }
        return pointers[index];
    }

    private void read(int from, int count) {
        for (int i = 0; i < count; i++) {
            starts[i] = keys.offset(pointers[from + i]);
            lengths[i] = keys.recordLength(pointers[from + i]);
        }
        byte[] bytes = keys.bytes();
        int sum = 0;
        for (int i = 0; i < count; i++) {
            int start = starts[i];
            sum += bytes[start] + bytes[start + (lengths[i] >> 1)] + bytes[start + lengths[i]]; // the arena has slack
        }
        touched += sum;
        ahead = from + count;
    }
}
