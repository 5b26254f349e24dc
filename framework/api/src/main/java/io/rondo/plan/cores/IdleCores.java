package io.rondo.plan.cores;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * The cores that are lent to one attempt, and the pool of threads that use them. Their number changes while the attempt
 * runs, so nothing that the attempt writes may depend on it.
 *
 * <p>The attempt's thread is the <em>owner</em>. It {@linkplain #fork forks} work, and runs that work itself if no thread
 * has begun it when the result is needed. So the owner never waits for a core. It often waits for a result, and
 * therefore the pool runs one more thread than it has cores.
 *
 * <p>The owner starts the threads, which inherit its class loader and its log. They end with the attempt, and leave no
 * thread-local value to another job.
 */
public final class IdleCores implements AutoCloseable {
    private static final IdleCores NONE = new IdleCores(null, () -> 0, System::nanoTime, null);
    private static final Map<Thread, IdleCores> BY_OWNER = new ConcurrentHashMap<>();
    private static final long STOP_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Thread owner;
    private final IntSupplier lent;
    private final LongSupplier clock;
    private final IdleCores outer;

    /** The thread for whose work the owner waits, or null. */
    volatile Thread awaited;

    /** The size of {@link #threads}, for threads that must not wait for the monitor. */
    private volatile int started;

    // This object's monitor guards the following fields.
    private final Deque<Fork<?>> queue = new ArrayDeque<>();
    private final List<Thread> threads = new ArrayList<>();
    private int busy;
    private long busyNanos;
    private boolean closed;

    /** Work with a result. */
    public interface Work<T> {
        T call() throws IOException;
    }

    /** One of several pieces of work that may run at the same time. */
    public interface Piece {
        void run(int index) throws IOException;
    }

    private IdleCores(Thread owner, IntSupplier lent, LongSupplier clock, IdleCores outer) {
        this.owner = owner;
        this.lent = lent;
        this.clock = clock;
        this.outer = outer;
    }

    /**
     * Lends cores to the calling thread until it closes the result.
     *
     * @param lent the present number of cores; any thread may ask
     * @param clock nanoseconds, by which work is cut into pieces; any thread may ask
     */
    public static IdleCores open(IntSupplier lent, LongSupplier clock) {
        Thread owner = Thread.currentThread();
        IdleCores cores = new IdleCores(owner, lent, clock, BY_OWNER.get(owner));
        BY_OWNER.put(owner, cores);
        return cores;
    }

    /** The cores of the calling thread. A lent thread has none, and neither has a thread outside an attempt. */
    public static IdleCores current() {
        return BY_OWNER.getOrDefault(Thread.currentThread(), NONE);
    }

    /** Whether the calling thread is lent to this owner. */
    public static boolean isLentTo(Thread owner) {
        return Thread.currentThread() instanceof LentThread thread && thread.owner() == owner;
    }

    /** The thread whose stack shows what an attempt does: the one that its owner waits for, or else the owner. */
    public static Thread workingFor(Thread owner) {
        Thread awaited = BY_OWNER.getOrDefault(owner, NONE).awaited;
        return awaited == null ? owner : awaited;
    }

    /** The number of cores that are lent now, besides the owner's own. */
    public int count() {
        return lent.getAsInt();
    }

    /** The number of lent threads that have been started. For any thread. */
    public int startedThreads() {
        return started;
    }

    public long nanoTime() {
        return clock.getAsLong();
    }

    /** How long the lent threads have worked, in sum. */
    public synchronized long busyMillis() {
        return TimeUnit.NANOSECONDS.toMillis(busyNanos);
    }

    /** Offers work to the lent threads, which begin it in the order of these calls. The owner must join or cancel it. */
    public <T> Fork<T> fork(Work<T> work) {
        Fork<T> fork = new Fork<>(this, work);
        if (count() > 0) {
            enqueue(fork);
        }
        return fork;
    }

    /**
     * Runs pieces on the calling thread and on the lent cores, and returns when all have ended. Throws the failure of the
     * lowest index, as a loop would.
     */
    public void forEach(int pieces, Piece piece) throws IOException {
        int helpers = Math.min(count(), pieces - 1);
        if (helpers <= 0) {
            for (int i = 0; i < pieces; i++) {
                piece.run(i);
            }
            return;
        }
        AtomicInteger next = new AtomicInteger();
        AtomicReferenceArray<Throwable> failures = new AtomicReferenceArray<>(pieces);
        Work<Void> loop = () -> {
            for (int i = next.getAndIncrement(); i < pieces; i = next.getAndIncrement()) {
                try {
                    piece.run(i);
                } catch (IOException | RuntimeException | Error e) {
                    failures.set(i, e);
                    next.set(pieces);
                }
            }
            return null;
        };
        List<Fork<Void>> forks = new ArrayList<>();
        while (forks.size() < helpers) {
            forks.add(fork(loop));
        }
        loop.call();
        for (Fork<Void> fork : forks) {
            fork.join();
        }
        for (int i = 0; i < pieces; i++) {
            if (failures.get(i) != null) {
                throw Fork.rethrow(failures.get(i));
            }
        }
    }

    private synchronized void enqueue(Fork<?> fork) {
        queue.add(fork);
        if (!closed && threads.size() <= count() && threads.size() < busy + queue.size()) {
            Thread thread = new LentThread("lent-core-" + threads.size());
            thread.start();
            threads.add(thread);
            started = threads.size();
        }
        notify();
    }

    /** Whether a free thread may begin this work. Wakes that thread, since nothing tells it when a core is lent again. */
    synchronized boolean hasThreadFor(Fork<?> fork) {
        boolean free = busy <= count() && busy < threads.size() && queue.contains(fork);
        if (free) {
            notifyAll();
        }
        return free;
    }

    synchronized void dequeue(Fork<?> fork) {
        queue.remove(fork);
    }

    /** Returns null once the pool is closed. */
    private synchronized Fork<?> take() {
        while (!closed && (queue.isEmpty() || busy > count())) {
            try {
                wait();
            } catch (InterruptedException e) {
                // The interrupt was meant for earlier work, or the pool is closed.
            }
        }
        busy++;
        return closed ? null : queue.remove();
    }

    private synchronized void worked(long nanos) {
        busy--;
        busyNanos += nanos;
    }

    /** Ends the threads. A thread whose code ignores its interrupt is left behind after two seconds. */
    @Override
    public void close() {
        if (outer == null) {
            BY_OWNER.remove(owner);
        } else {
            BY_OWNER.put(owner, outer);
        }
        synchronized (this) {
            closed = true; // so the list of threads no longer changes
            queue.clear();
            notifyAll();
        }
        long deadline = System.nanoTime() + STOP_NANOS;
        try {
            for (int i = 0; i < threads.size(); i++) { // allocates nothing, since the heap may be full
                threads.get(i).interrupt();
            }
            for (int i = 0; i < threads.size(); i++) {
                TimeUnit.NANOSECONDS.timedJoin(threads.get(i), deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private final class LentThread extends Thread {
        LentThread(String name) {
            super(name);
            setDaemon(true);
        }

        Thread owner() {
            return owner;
        }

        @Override
        public void run() {
            for (Fork<?> fork = take(); fork != null; fork = take()) {
                long began = System.nanoTime();
                fork.runUnlessTaken();
                worked(System.nanoTime() - began);
            }
        }
    }
}
