package io.rondo.base.transfer;

import java.nio.ByteBuffer;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** A pool of direct buffers, which the kernel reads and writes without another copy. */
final class TransferBuffers {
    /** The maximum size of the data that is sent in one frame. */
    static final int DATA_BYTES = 64 << 10;
    /** Room for four such frames, or for one frame of the largest size. */
    private static final int SIZE = 4 * (BulkFrames.HEAD + DATA_BYTES);

    private static final int MAX_POOLED = 32;

    private static final ConcurrentLinkedQueue<ByteBuffer> POOL = new ConcurrentLinkedQueue<>();
    private static final AtomicInteger COUNT = new AtomicInteger();

    private TransferBuffers() {}

    static ByteBuffer acquire() {
        ByteBuffer pooled = POOL.poll();
        if (pooled == null) {
            return ByteBuffer.allocateDirect(SIZE);
        }
        COUNT.decrementAndGet();
        return pooled.clear();
    }

    /** Returns a buffer to the pool. The caller must not use it afterwards. */
    static void release(ByteBuffer buffer) {
        if (COUNT.incrementAndGet() <= MAX_POOLED) {
            POOL.add(buffer);
        } else {
            COUNT.decrementAndGet();
        }
    }
}
