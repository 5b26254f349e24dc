package io.rondo.engine.executed.resources;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Shares a worker's memory for data among its attempts. Half of it is guaranteed, in equal parts for each slot, to the
 * attempts that come first. The other half is lent for sorts and for segments, so that an attempt that is alone, or whose
 * neighbours need little, writes fewer scratch files. A running attempt never waits for memory: what it is not granted,
 * it writes to a file.
 *
 * <p>An attempt may borrow at most two thirds of what it has borrowed and what is free, so that later attempts find
 * some.
 *
 * <p>What cannot spill, such as the table of a lookup, is {@linkplain Share#pin pinned}. It comes first: it may take the
 * guarantees too, and {@link Revocable} data moves to files to make room for it.
 *
 * <p>This object's monitor guards its state and that of its shares. It is never held while data is revoked.
 */
public final class WorkerMemory {
    /** An overdraft of up to an eighth fits into the rest of the heap. So a small table makes no large sort spill. */
    private static final int TOLERATED_PART = 8;

    private final long total;
    private final long share;
    private final long guarantee;
    private final Share keptOutputs = new Share(false);
    private final Map<Object, Pin> pins = new HashMap<>();

    /** The data that can be revoked, oldest first, and the shares that it is charged to. */
    private final Map<Revocable, Share> revocables = new LinkedHashMap<>();

    /** Held during a revocation, so that a second table waits for the room that is being made. */
    private final Object revoking = new Object();

    /** What is left to lend. It is negative while more is needed or pinned than there is. */
    private long free;

    /** The bytes that all shares have taken, without those that are pinned. */
    private long used;

    private long pinned;

    /** The guarantees that no open share has. */
    private int vacant;

    /** The part of {@link #used} that was {@linkplain Share#need needed}. */
    private long needed;

    private static final class Pin {
        long bytes;
        int holders;
    }

    /** @param bytes for all slots together */
    public WorkerMemory(long bytes, int slots) {
        this.total = bytes;
        this.vacant = Math.max(1, slots);
        this.share = bytes / vacant;
        this.guarantee = share / 2;
        this.free = bytes - guarantee * vacant;
    }

    /** In bytes, for all slots together. */
    public long total() {
        return total;
    }

    /** An equal part for each slot, in bytes. Buffers that every attempt needs are sized by it. */
    public long equalShare() {
        return share;
    }

    /** Opens the share of one attempt, to be closed at its end. */
    public synchronized Share open() {
        boolean guaranteed = vacant > 0;
        vacant -= guaranteed ? 1 : 0;
        return new Share(guaranteed);
    }

    /** The bytes that are pinned or were granted. More attempts would share them, and not add to them. */
    public synchronized long granted() {
        return used - needed + pinned;
    }

    /** The share of the map outputs that stay in memory after their attempts. It has no guarantee. */
    public Share ofKeptOutputs() {
        return keptOutputs;
    }

    /** Whether any of these outputs take memory. */
    public synchronized boolean keepsOutputs() {
        return keptOutputs.taken > 0;
    }

    /**
     * Moves them to files, for a task that has run out of memory.
     *
     * @param progress is called after each output
     */
    public void revokeKeptOutputs(Runnable progress) {
        while (revoke(this::nextKeptOutput)) {
            progress.run();
        }
    }

    private synchronized Revocable nextKeptOutput() {
        Revocable output = revocables.keySet().stream()
                .filter(data -> keptOutputs.equals(revocables.get(data)))
                .findFirst()
                .orElse(null);
        revocables.remove(output);
        return output;
    }

    private synchronized boolean isOverdrawn() {
        return Math.min(pinned, used + pinned - total) > total / TOLERATED_PART;
    }

    private void resize(Pin pin, long bytes) {
        pinned += bytes - pin.bytes;
        free -= bytes - pin.bytes;
        pin.bytes = bytes;
    }

    /** Returns null if memory suffices, or if nothing is left to revoke. */
    private synchronized Revocable nextToRevoke() {
        if (!isOverdrawn() || revocables.isEmpty()) {
            return null;
        }
        Revocable oldest = revocables.keySet().iterator().next();
        revocables.remove(oldest);
        return oldest;
    }

    private boolean revoke(Supplier<Revocable> next) {
        synchronized (revoking) {
            Revocable data = next.get();
            if (data != null) {
                data.revoke();
            }
            return data != null;
        }
    }

    /** The memory of one attempt. */
    public final class Share implements AutoCloseable {
        private final boolean guaranteed;

        /** Unused bytes of the guarantee. */
        private long own;

        /** The part of {@link #taken} that was needed. */
        private long buffers;

        private long borrowed;
        private long taken;
        private final Set<Object> ownPins = new HashSet<>();
        private boolean closed;

        private Share(boolean guaranteed) {
            this.guaranteed = guaranteed;
            this.own = guaranteed ? guarantee : 0;
        }

        /** Takes memory for a buffer that the attempt must have, even if none is free. */
        public void need(long bytes) {
            synchronized (WorkerMemory.this) {
                if (closed) {
                    throw new IllegalStateException("memory was needed after the end of its attempt");
                }
                take(bytes);
                addBuffers(bytes);
            }
        }

        /** Returns the memory of such a buffer before the attempt ends. */
        public void releaseNeeded(long bytes) {
            synchronized (WorkerMemory.this) {
                if (!closed) {
                    requireHeld(bytes, buffers);
                    addBuffers(-bytes);
                    release(bytes);
                }
            }
        }

        /** The bytes of such buffers that it holds now. */
        public long buffers() {
            synchronized (WorkerMemory.this) {
                return buffers;
            }
        }

        private void addBuffers(long bytes) {
            buffers += bytes;
            needed += bytes;
        }

        private void take(long bytes) {
            long borrow = bytes - Math.min(bytes, own);
            own -= bytes - borrow;
            borrowed += borrow;
            free -= borrow;
            taken += bytes;
            used += bytes;
        }

        /** Takes memory, first from the guarantee. Returns false, and takes none, if there is not enough. */
        public boolean acquire(long bytes) {
            synchronized (WorkerMemory.this) {
                if (closed || bytes > available()) {
                    return false;
                }
                take(bytes);
                return true;
            }
        }

        /** Takes as much as there is, up to this many bytes, and returns how much that is. */
        public long acquireUpTo(long bytes) {
            synchronized (WorkerMemory.this) {
                long granted = closed ? 0 : Math.min(bytes, available());
                take(granted);
                return granted;
            }
        }

        private long available() {
            long usual = own + Math.max(0, (borrowed + free) / 3 * 2 - borrowed);
            return Math.max(0, Math.min(usual, Math.max(total - used, usual) - pinned));
        }

        /**
         * Charges memory that cannot spill, until all shares that have pinned it are closed. If that overdraws the
         * account, the calling thread moves revocable data to files. So call it before the memory is allocated.
         *
         * @param key names the memory, which counts once however many attempts use it
         * @param bytes replaces an earlier estimate for this key
         * @param progress is called after each revocation
         */
        public void pin(Object key, long bytes, Runnable progress) {
            synchronized (WorkerMemory.this) {
                if (closed) {
                    return;
                }
                Pin pin = pins.computeIfAbsent(key, first -> new Pin());
                pin.holders += ownPins.add(key) ? 1 : 0;
                resize(pin, bytes);
            }
            while (isOverdrawn() && revoke(WorkerMemory.this::nextToRevoke)) {
                progress.run();
            }
        }

        /** Whether pinned memory has overdrawn the account. Whoever is filling a grant should then spill and release it. */
        public boolean isOverdrawn() {
            return WorkerMemory.this.isOverdrawn();
        }

        /** Allows the account to revoke some of this share's data, once. */
        public void register(Revocable data) {
            synchronized (WorkerMemory.this) {
                revocables.put(data, this);
            }
        }

        /** Forgets data that has ended. */
        public void unregister(Revocable data) {
            synchronized (WorkerMemory.this) {
                revocables.remove(data);
            }
        }

        private static void requireHeld(long released, long held) {
            if (released < 0 || released > held) {
                throw new IllegalStateException(released + " bytes were released, but only " + held + " were taken");
            }
        }

        /** Returns memory, borrowed memory first. A closed share has returned all, so it ignores a thread that comes late. */
        public void release(long bytes) {
            synchronized (WorkerMemory.this) {
                if (closed) {
                    return;
                }
                requireHeld(bytes, taken);
                long back = Math.min(bytes, borrowed);
                borrowed -= back;
                free += back;
                own += bytes - back;
                used -= bytes;
                taken -= bytes;
            }
        }

        /** Returns all memory; {@link #acquire} fails from then on. Repeatable. */
        @Override
        public void close() {
            synchronized (WorkerMemory.this) {
                addBuffers(-buffers);
                release(taken);
                vacant += guaranteed && !closed ? 1 : 0;
                for (Object key : ownPins) {
                    if (--pins.get(key).holders == 0) {
                        resize(pins.remove(key), 0);
                    }
                }
                ownPins.clear();
                revocables.values().removeIf(this::equals);
                closed = true;
            }
        }
    }
}
