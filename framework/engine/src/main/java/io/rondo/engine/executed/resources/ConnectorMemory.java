package io.rondo.engine.executed.resources;

import java.util.concurrent.atomic.AtomicLong;

/** Lets a connector or a format, which has no context, charge an index or a buffer to the attempt on whose thread it is called. */
public final class ConnectorMemory implements AutoCloseable {
    private static final ThreadLocal<ConnectorMemory> CURRENT = new ThreadLocal<>();

    private final ConnectorMemory outer = CURRENT.get();
    private final WorkerMemory.Share share;
    private final Runnable progress;
    private long pinned;

    private ConnectorMemory(WorkerMemory.Share share, Runnable progress) {
        this.share = share;
        this.progress = progress;
    }

    /** Gives the calling thread's connectors this share until the result is closed. */
    public static ConnectorMemory use(WorkerMemory.Share share, Runnable progress) {
        CURRENT.set(new ConnectorMemory(share, progress));
        return CURRENT.get();
    }

    /** Says that an index has grown to this size. The largest counts until the attempt ends. Outside one, nothing counts. */
    public static void grownTo(long bytes) {
        ConnectorMemory memory = CURRENT.get();
        if (memory != null && bytes > memory.pinned) {
            memory.pinned = bytes;
            memory.share.pin(memory, bytes, memory.progress);
        }
    }

    /** Charges a buffer that will grow to this size, until the result is run or the attempt ends. Outside one, nothing counts. */
    public static Runnable reserve(long bytes) {
        ConnectorMemory memory = CURRENT.get();
        if (memory == null) {
            return () -> {};
        }
        memory.share.need(bytes);
        AtomicLong held = new AtomicLong(bytes); // a writer may be closed twice
        return () -> memory.share.releaseNeeded(held.getAndSet(0));
    }

    @Override
    public void close() {
        CURRENT.set(outer);
    }
}
