package io.rondo.engine.sort;

/**
 * Reads sorted records into the cache shortly before they are written: their beginning, middle and end. They lie
 * scattered, and one short loop lets the misses overlap.
 */
final class KeyPrefetch {
    private static final int BATCH = 64;

    private final PointerSort.Keys keys;
    private final int[] pointers;
    /** The sum of the bytes that were read. Without it, the compiler would not read them. */
    @SuppressWarnings("unused")
    private int touched;

    KeyPrefetch(PointerSort.Keys keys, int[] pointers) {
        this.keys = keys;
        this.pointers = pointers;
    }

    /** The pointer at an index. Those up to {@code end} (exclusive) are sorted, and are asked for next. */
    int pointer(int index, int end) {
        if (index % BATCH == 0) {
            byte[] bytes = keys.bytes();
            for (int i = index; i < Math.min(end, index + BATCH); i++) {
                int start = keys.offset(pointers[i]);
                int length = keys.recordLength(pointers[i]);
                touched += bytes[start] + bytes[start + length / 2] + bytes[start + length]; // the arena has slack
            }
        }
        return pointers[index];
    }
}
