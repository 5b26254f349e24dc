package io.rondo.engine.executed.resources;

/**
 * Shares a worker's memory for data among its attempts. Half of it is guaranteed, in equal parts for each slot. The
 * other half is lent for sorts and for segments, so that an attempt that is alone, or whose neighbours need
 * little, writes fewer scratch files. An attempt never waits for memory: what it is not granted, it writes to a file.
 *
 * <p>An attempt may borrow at most two thirds of what it has borrowed and what is free, so that later attempts find
 * some. Thread-safe.
 */
public final class WorkerMemory {
    private final int slots;
    private final long share;
    private final long guarantee;
    private final Share keptOutputs = new Share(0);
    private long free;

    /** @param bytes for all slots together */
    public WorkerMemory(long bytes, int slots) {
        this.slots = Math.max(1, slots);
        this.share = bytes / this.slots;
        this.guarantee = share / 2;
        this.free = bytes - guarantee * this.slots;
    }

    /** Number of slots that share the memory. */
    public int slots() {
        return slots;
    }

    /** An equal part for each slot, in bytes. Buffers that every attempt needs are sized by it. */
    public long equalShare() {
        return share;
    }

    /** Opens the share of one attempt, to be closed at its end. */
    public Share open() {
        return new Share(guarantee);
    }

    /** The share of the map outputs that stay in memory after their attempts. It has no guarantee. */
    public Share ofKeptOutputs() {
        return keptOutputs;
    }

    /** The memory of one attempt. */
    public final class Share implements AutoCloseable {
        /** Unused bytes of the guarantee. */
        private long own;

        private long borrowed;
        private boolean closed;

        private Share(long own) {
            this.own = own;
        }

        /** Takes memory that the attempt must have, even if none is free. */
        public void need(long bytes) {
            synchronized (WorkerMemory.this) {
                long borrow = bytes - Math.min(bytes, own);
                own -= bytes - borrow;
                borrowed += borrow;
                free -= borrow;
            }
        }

        /** Takes memory, first from the guarantee. Returns false, and takes none, if there is not enough. */
        public boolean acquire(long bytes) {
            synchronized (WorkerMemory.this) {
                if (closed || bytes > available()) {
                    return false;
                }
                need(bytes);
                return true;
            }
        }

        /** Takes as much as there is, up to this many bytes, and returns how much that is. */
        public long acquireUpTo(long bytes) {
            synchronized (WorkerMemory.this) {
                long granted = closed ? 0 : Math.min(bytes, available());
                need(granted);
                return granted;
            }
        }

        private long available() {
            return own + Math.max(0, (borrowed + free) / 3 * 2 - borrowed);
        }

        /** Returns memory, borrowed memory first. */
        public void release(long bytes) {
            synchronized (WorkerMemory.this) {
                long back = Math.min(bytes, borrowed);
                borrowed -= back;
                free += back;
                own += bytes - back;
            }
        }

        /** Returns all memory; {@link #acquire} fails from then on. Repeatable. */
        @Override
        public void close() {
            synchronized (WorkerMemory.this) {
                free += borrowed;
                borrowed = 0;
                closed = true;
            }
        }
    }
}
