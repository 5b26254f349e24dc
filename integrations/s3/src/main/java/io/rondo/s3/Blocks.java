package io.rondo.s3;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Bytes that wait for their reader. They lie outside the heap, where each collection would copy them, in blocks that
 * are used again and never freed. One thread fills them, and then one reads them. Their maker is their first user.
 */
final class Blocks {
    private static final int BLOCK_BYTES = 32 << 10;
    private static final int BLOCKS_MADE_AT_ONCE = 32;

    /** Containers leave little room beside the heap. More blocks, as when files are never closed, come from the heap. */
    private static final long MOST_DIRECT_BYTES = Runtime.getRuntime().maxMemory() / 16;

    /** The last used first, since the processor may still have it. Guarded by itself. */
    private static final Deque<ByteBuffer> SPARE = new ArrayDeque<>();

    /** As long as the most that one read of a socket returns. */
    private static final ThreadLocal<byte[]> TRANSFER = ThreadLocal.withInitial(() -> new byte[128 << 10]);

    /** Guarded by {@link #SPARE}. */
    private static long directBytes;

    private final ByteBuffer[] blocks;
    private final int length;
    private int filled;
    private int users = 1;

    Blocks(int length) {
        this.length = length;
        this.blocks = new ByteBuffer[(length + BLOCK_BYTES - 1) / BLOCK_BYTES];
        for (int i = 0; i < blocks.length; i++) {
            ByteBuffer spare = takeSpare();
            blocks[i] = spare != null ? spare : ByteBuffer.allocate(BLOCK_BYTES);
        }
    }

    /** Null if all are in use. */
    private static ByteBuffer takeSpare() {
        synchronized (SPARE) {
            if (SPARE.isEmpty() && directBytes < MOST_DIRECT_BYTES) {
                ByteBuffer slab = ByteBuffer.allocateDirect(BLOCKS_MADE_AT_ONCE * BLOCK_BYTES);
                directBytes += slab.capacity();
                for (int start = 0; start < slab.capacity(); start += BLOCK_BYTES) {
                    SPARE.add(slab.slice(start, BLOCK_BYTES));
                }
            }
            return SPARE.poll();
        }
    }

    int filled() {
        return filled;
    }

    int missing() {
        return length - filled;
    }

    /** Adds what one read gives. Returns false at the stream's end. */
    boolean fillFrom(InputStream in) throws IOException {
        byte[] transfer = TRANSFER.get();
        int count = in.read(transfer, 0, Math.min(transfer.length, missing()));
        for (int done = 0; done < count; ) {
            int part = Math.min(count - done, BLOCK_BYTES - filled % BLOCK_BYTES);
            blocks[filled / BLOCK_BYTES].put(filled % BLOCK_BYTES, transfer, done, part);
            done += part;
            filled += part;
        }
        return count >= 0;
    }

    void copy(int from, byte[] target, int offset, int count) {
        for (int done = 0; done < count; ) {
            int at = from + done;
            int part = Math.min(count - done, BLOCK_BYTES - at % BLOCK_BYTES);
            blocks[at / BLOCK_BYTES].get(at % BLOCK_BYTES, target, offset + done, part);
            done += part;
        }
    }

    /** Adds a user. Returns false if the last one has left, and the blocks may hold another's bytes. */
    synchronized boolean join() {
        if (users == 0) {
            return false;
        }
        users++;
        return true;
    }

    /** Called once by each user. */
    synchronized void leave() {
        if (--users == 0) {
            synchronized (SPARE) {
                for (ByteBuffer block : blocks) {
                    if (block.isDirect()) {
                        SPARE.push(block);
                    }
                }
            }
        }
    }
}
