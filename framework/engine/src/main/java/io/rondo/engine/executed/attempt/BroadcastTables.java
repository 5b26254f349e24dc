package io.rondo.engine.executed.attempt;

import io.rondo.engine.executed.operator.BatchHost;
import io.rondo.engine.executed.resources.AttemptTimer.Work;
import io.rondo.engine.executed.table.ParallelWork;
import io.rondo.plan.cores.IdleCores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.SoftReference;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The tables of a job's lookups and hash joins in this process. One attempt loads a table, idle cores and the attempts that wait for it help,
 * and all share it. A table that no attempt uses is dropped when memory is short. Thread-safe.
 */
final class BroadcastTables {
    private static final long WAIT_MILLIS = 1000;

    private final Map<Key, Slot> slots = new ConcurrentHashMap<>();

    private record Key(int number, Class<?> type) {}

    /**
     * @param number tells the job's tables of one type apart
     * @param waiting called at least each second while another attempt loads the table
     */
    <T> T get(int number, Class<T> type, BatchHost.Load<T> load, Runnable waiting) throws Exception {
        Slot slot = slots.computeIfAbsent(new Key(number, type), key -> new Slot());
        for (Ranges open = slot.enter(); open != null; open = slot.enter()) {
            open.work();
            waiting.run();
        }
        T table = null;
        try {
            table = type.cast(slot.table.get());
            table = table != null ? table : load.call(slot);
            return table;
        } finally {
            slot.leave(table);
        }
    }

    /** One attempt at a time is inside, to take the table or to load it. */
    private static final class Slot implements ParallelWork {
        private volatile SoftReference<Object> table = new SoftReference<>(null);
        private boolean occupied;
        private Ranges ranges = Ranges.NONE;

        /** Returns null if the caller is inside. Otherwise it has waited a while, and gets what it can help with. */
        synchronized Ranges enter() throws InterruptedException {
            long end = System.nanoTime() + WAIT_MILLIS * 1_000_000;
            while (occupied && ranges.areTaken() && System.nanoTime() - end < 0) {
                wait(WAIT_MILLIS);
            }
            if (occupied) {
                return ranges;
            }
            occupied = true;
            return null;
        }

        synchronized void leave(Object loaded) {
            table = new SoftReference<>(loaded);
            occupied = false;
            notifyAll();
        }

        @Override
        public void forRanges(int count, int step, Work work) {
            Ranges all = new Ranges(count, step, work);
            offer(all);
            IdleCores cores = IdleCores.current();
            try {
                cores.forEach(Math.min(all.pieces, cores.count() + 1), thread -> all.work());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            offer(Ranges.NONE);
            all.await();
        }

        private synchronized void offer(Ranges next) {
            ranges = next;
            notifyAll();
        }
    }

    /** Work that any thread takes range by range. A failure is thrown to the thread that waits for it. */
    private static final class Ranges {
        static final Ranges NONE = new Ranges(0, 1, (from, to) -> {});

        private final int count;
        private final int step;
        private final int pieces;
        private final ParallelWork.Work work;
        private final AtomicInteger taken = new AtomicInteger();
        private final AtomicInteger finished = new AtomicInteger();
        private final CompletableFuture<Void> done = new CompletableFuture<>();
        private volatile Throwable failure;

        Ranges(int count, int step, ParallelWork.Work work) {
            this.count = count;
            this.step = step;
            this.pieces = count == 0 ? 0 : (count - 1) / step + 1;
            this.work = work;
        }

        boolean areTaken() {
            return taken.get() >= pieces;
        }

        void work() {
            while (!areTaken()) {
                int piece = taken.getAndIncrement();
                if (piece < pieces) {
                    run(piece * step);
                }
            }
        }

        private void run(int from) {
            try {
                if (failure == null) {
                    work.run(from, from + Math.min(step, count - from));
                }
            } catch (RuntimeException | Error e) {
                failure = e;
            }
            if (finished.incrementAndGet() == pieces) {
                done.complete(null);
            }
        }

        void await() {
            if (pieces > 0) {
                done.join();
            }
            if (failure instanceof Error error) {
                throw error;
            } else if (failure != null) {
                throw (RuntimeException) failure;
            }
        }
    }
}
