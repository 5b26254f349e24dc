package io.rondo.formats.parquet.write;

import io.rondo.plan.bytes.SparePages;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Holds the compressed pages of a row group until it is written. They outlive several collections, so all but the first
 * lie in {@link SparePages}. This object's monitor guards its fields, since lent threads finish pages.
 */
final class PageStore {
    /** Up to this size, a row group takes only the memory that its pages need. */
    private static final int EXACT_BYTES = 8 * SparePages.BYTES;

    private final List<byte[]> blocks = new ArrayList<>();

    /** The bytes at the end of the last block that are not used yet. */
    private int free;

    private long stored;

    /** Returns the parts of a copy, which is valid until {@link #clear}. */
    synchronized List<ByteBuffer> keep(byte[] bytes, int length) {
        stored += length;
        if (stored <= EXACT_BYTES) {
            return List.of(ByteBuffer.wrap(Arrays.copyOf(bytes, length)));
        }
        List<ByteBuffer> parts = new ArrayList<>();
        for (int done = 0, count; done < length; done += count) {
            if (free == 0) {
                blocks.add(SparePages.take());
                free = SparePages.BYTES;
            }
            byte[] block = blocks.get(blocks.size() - 1);
            count = Math.min(free, length - done);
            System.arraycopy(bytes, done, block, block.length - free, count);
            parts.add(ByteBuffer.wrap(block, block.length - free, count));
            free -= count;
        }
        return parts;
    }

    synchronized void clear() {
        blocks.forEach(SparePages::offer);
        blocks.clear();
        free = 0;
        stored = 0;
    }
}
