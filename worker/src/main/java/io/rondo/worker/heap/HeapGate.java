package io.rondo.worker.heap;

import io.rondo.base.lifecycle.Crashes;
import io.rondo.base.lifecycle.HeapReserve;
import io.rondo.engine.executed.resources.WorkerMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Lets only as many tasks and lent threads run in this JVM as its heap holds, whatever the number of slots. It changes when an attempt
 * runs and how many cores it borrows, and never what it writes. It answers a lack of memory in four steps:
 *
 * <ol>
 *   <li>Tasks wait here in their order, and threads are not lent, beyond the {@link ThreadLimit}. A task also waits if the account has
 *       no room for its buffers.
 *   <li>If the collector takes half of the time, the limit is halved. Lent threads stop after their morsel.
 *   <li>If it takes nearly all the time, the youngest attempt is <em>evicted</em>. As after an {@code OutOfMemoryError} beside others,
 *       its stage's {@link StageLimit} is halved, and the task is repeated without counting as a failure.
 *   <li>An attempt that is alone, and makes no progress for ten seconds, fails for lack of memory. If its code does not stop, the
 *       process has {@linkplain Crashes crashed}.
 * </ol>
 *
 * <p>One task may always run. A task that has to wait for its input keeps out no task of another stage, since it may be waiting for that one.
 *
 * <p>This object's monitor guards its state and that of its passes. A thread watches the heap while there are any. It may find the heap
 * full, so it neither iterates nor boxes on its way to an eviction.
 */
public final class HeapGate {
    private static final HeapGate OF_PROCESS = new HeapGate(new JvmHeap(), System::nanoTime, true);

    private static final long LOOK_MILLIS = 50;
    private static final long EVICTION_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The time that an attempt has to stop, while the heap remains full. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** No task is admitted while an evicted attempt still holds its memory, but one that never stops must not keep all out. */
    private static final long LEAVING_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** A fetch that lasts so long may be waiting for another task. */
    private static final long WAITING_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** An attempt makes no progress if it is this many times slower than it has been. */
    private static final int STALLED_SLOWDOWN = 10_000;

    private final OutOfMemoryError stalled =
            new OutOfMemoryError("the collector takes nearly all the time, and the task makes no progress");

    private final Heap heap;
    private final LongSupplier clock;
    private final boolean watchesItself;
    private final Congestion congestion;

    /** Those that wait and those that run, the oldest first. */
    private final List<Pass> passes = new ArrayList<>();

    private ThreadLimit limit;
    private boolean watched;

    private boolean thrashing;

    /** When the heap began to thrash, or since then, the last eviction or progress. */
    private long thrashingSince;

    /** An attempt as the gate sees it. All methods are for any thread. */
    public interface Tenant {
        /** A number that grows with the attempt's work. */
        long steps();

        /** The idle cores that it would use. */
        int lentCores();

        /** The lent threads that it has started. */
        int lentThreads();

        boolean cancelled();

        /** Throws if the attempt was cancelled. It is called while the attempt waits, which is no hang. */
        void checkCancelled();

        /** Stops the attempt, so that it fails with this error. */
        void evict(OutOfMemoryError cause);

        /** Reports that failure for an attempt whose thread does not stop. */
        void abandon();
    }

    /** @param watchesItself false if a test calls {@link #look} */
    HeapGate(Heap heap, LongSupplier clock, boolean watchesItself) {
        this.heap = heap;
        this.clock = clock;
        this.watchesItself = watchesItself;
        this.congestion = new Congestion(heap, clock);
    }

    public static HeapGate ofProcess() {
        return OF_PROCESS;
    }

    /** The number of tasks among which a worker with so many slots divides its account in this heap. */
    public static int usualTasks(int slots) {
        return Math.min(slots, ThreadLimit.trustedIn(Runtime.getRuntime().maxMemory()));
    }

    /** Takes a place in the queue. The caller {@linkplain Pass#await awaits} its turn, and closes the pass in any case. */
    public synchronized Pass join(Tenant tenant, StageLimit stage, WorkerMemory account) {
        if (passes.isEmpty()) {
            limit = new ThreadLimit(heap, clock.getAsLong());
        } else if (passes.stream().noneMatch(other -> other.stage == stage)) {
            limit.forget();
        }
        if (watchesItself && !watched) {
            Thread watcher = new Thread(null, this::watch, "rondo-heap-gate", 0, false);
            watcher.setDaemon(true);
            watcher.setContextClassLoader(null); // it outlives the job that has started it
            watcher.start();
            watched = true;
        }
        Pass pass = new Pass(tenant, stage, account);
        passes.add(pass);
        admit();
        return pass;
    }

    /** Admits the tasks that fit, and divides the remaining threads among those that run. */
    private void admit() {
        long now = clock.getAsLong();
        boolean awaitsEviction = false;
        for (int i = 0; i < passes.size(); i++) {
            Pass pass = passes.get(i);
            pass.waitsForOthers = pass.fetching && now - pass.fetchingSince >= WAITING_NANOS;
            if (pass.share != null) {
                pass.stage.buffers = Math.max(pass.stage.buffers, pass.share.buffers());
            }
            awaitsEviction |= pass.evicted && !pass.abandoned && now - pass.evictedAt < LEAVING_NANOS;
        }
        boolean isFirst = true;
        for (int i = 0; i < passes.size() && !awaitsEviction; i++) {
            Pass next = passes.get(i);
            if (!next.admitted) {
                int others = tasksBeside(next);
                boolean fits = others < limit.trusted() || (others < limit.proven() && buffersFit(next));
                next.admitted = others == 0 || (isFirst && fits && others < mostBeside(next));
                isFirst &= next.admitted;
                if (next.admitted) {
                    next.began = now;
                    next.allowed = next.stage.threads;
                    next.starved = next.stage.starved;
                    notifyAll();
                }
            }
        }
        lend();
    }

    /** The youngest tasks get the remainder, as they do of the idle cores. */
    private void lend() {
        int tasks = Math.max(1, tasksBeside(null));
        for (int i = 0, place = 0; i < passes.size(); i++) {
            Pass pass = passes.get(i);
            if (pass.runs()) {
                int unproven = pass.copiesInstances ? pass.obviouslyFitting : limit.trusted();
                int most = Math.min(Math.max(Math.min(unproven, limit.trusted()), limit.proven()), mostBeside(pass));
                int threads = (Math.max(0, most - tasks) + place++) / tasks;
                pass.cores = Math.max(0, threads - 1); // a pool has one thread more than it has cores
                pass.company = Math.max(pass.company, tasksBeside(pass) + 1 + pass.tenant.lentThreads());
            }
        }
    }

    /** @param pass null to count all that run */
    private int tasksBeside(Pass pass) {
        int tasks = 0;
        for (int i = 0; i < passes.size(); i++) {
            tasks += passes.get(i).isBeside(pass) ? 1 : 0;
        }
        return tasks;
    }

    private int mostBeside(Pass pass) {
        int most = pass.stage.threads;
        for (int i = 0; i < passes.size(); i++) {
            most = passes.get(i).isBeside(pass) ? Math.min(most, passes.get(i).stage.threads) : most;
        }
        return most;
    }

    /**
     * A writer fills its buffer slowly, so the heap shows that need too late. The account knows it sooner, but not while a task starts
     * or commits. So each task counts with the most that one of its stage has needed, or with an equal share until one has worked.
     */
    private boolean buffersFit(Pass next) {
        long bytes = 0;
        for (int i = 0; i < passes.size(); i++) {
            Pass pass = passes.get(i);
            if (pass == next || (pass.runs() && pass.account == next.account)) {
                bytes += pass.stage.buffers < 0 ? pass.account.equalShare() : pass.stage.buffers;
            }
        }
        return bytes <= next.account.total();
    }

    private void watch() {
        while (awaitNextLook()) {
            try {
                look();
            } catch (OutOfMemoryError e) {
                // The next look tries again.
            } catch (RuntimeException | Error e) {
                synchronized (this) {
                    watched = false; // the next attempt starts another thread
                }
                Crashes.threadDied(Thread.currentThread(), e);
                throw e;
            }
        }
    }

    /** Returns false once there are no passes. */
    private boolean awaitNextLook() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS));
        synchronized (this) {
            watched = !passes.isEmpty();
            if (!watched) {
                noteThrashing(false, 0);
            }
            return watched;
        }
    }

    /** Reads the heap once, and acts on it. For one thread. */
    void look() {
        Congestion.Level level = congestion.observe();
        long now = clock.getAsLong();
        Pass stuck = level == null ? null : relieve(level, now);
        if (stuck != null) {
            Crashes.outOfMemory();
            stuck.tenant.abandon(); // the process has no owner to end it
            synchronized (this) {
                stuck.abandoned = true;
            }
        } else if (measure(now)) {
            heap.collect();
            synchronized (this) {
                limit.collected(now, clock.getAsLong());
            }
        }
    }

    /** Returns whether to collect the heap. While the trusted limit suffices, the heap is not even read. */
    private synchronized boolean measure(long now) {
        if (thrashing) {
            return false;
        }
        int running = 0;
        int wanted = 0;
        boolean needsProof = false;
        WorkerMemory account = null;
        for (Pass pass : passes) {
            int cores = pass.asksForCores ? pass.tenant.lentCores() : 0;
            wanted += cores > 0 ? cores + 2 : 1;
            if (pass.runs() && pass.share != null) {
                running += pass.threads();
                needsProof |= pass.copiesInstances && cores > 0;
                account = pass.account;
            }
        }
        boolean collects = false;
        if (needsProof || wanted > limit.trusted()) {
            collects = limit.observe(now, running, wanted, account == null ? 0 : account.granted());
        } else {
            limit.forget();
        }
        admit();
        return collects;
    }

    /** Returns an attempt that keeps the heap full although it was told to stop, or null. */
    private synchronized Pass relieve(Congestion.Level level, long now) {
        noteThrashing(level == Congestion.Level.THRASHING, now);
        if (level == Congestion.Level.NONE) {
            limit.relax(now);
            return null;
        }
        int threads = 0;
        Pass youngest = null;
        Pass stopping = null;
        for (int i = 0; i < passes.size(); i++) {
            Pass pass = passes.get(i);
            threads += pass.runs() ? pass.threads() : 0;
            youngest = pass.runs() ? pass : youngest;
            stopping = pass.evicted && !pass.abandoned ? pass : stopping;
        }
        limit.stepBack(threads, now);
        admit();
        if (!thrashing) {
            return null;
        } else if (youngest == null) {
            return now - thrashingSince >= GRACE_NANOS ? stopping : null;
        }
        // Threads that have stepped back still hold their instances.
        boolean isCrowded = tasksBeside(null) > 1 || (youngest.copiesInstances && youngest.tenant.lentThreads() > 0);
        if (!isCrowded && youngest.hasProgressed(thrashingSince)) {
            beginInterval(now);
        } else if (now - thrashingSince >= (isCrowded ? EVICTION_NANOS : STALL_NANOS)) {
            HeapReserve.FOR_CLEANUP.release();
            youngest.evicted = true;
            youngest.evictedAt = now;
            youngest.tenant.evict(stalled);
            beginInterval(now);
        }
        return null;
    }

    private void noteThrashing(boolean isThrashing, long now) {
        if (thrashing != isThrashing) {
            thrashing = isThrashing;
            HeapReserve.FOR_WATCHER.release();
            beginInterval(now);
            Crashes.heapThrashes(isThrashing);
        }
    }

    private void beginInterval(long now) {
        thrashingSince = now;
        for (int i = 0; i < passes.size(); i++) {
            passes.get(i).stepsBefore = passes.get(i).tenant.steps();
        }
    }

    /**
     * The place of one attempt.
     *
     * <pre>
     * waiting → admitted → working → closed
     *                      working → evicted → closed      its thread has stopped
     *                                evicted → abandoned   it has not
     * </pre>
     */
    public final class Pass implements AutoCloseable {
        private final Tenant tenant;
        private final StageLimit stage;
        private final WorkerMemory account;

        /** Null until the attempt works. */
        private WorkerMemory.Share share;

        private boolean admitted;
        private boolean fetching;
        private boolean waitsForOthers;
        private boolean copiesInstances;
        private boolean evicted;
        private boolean abandoned;

        private long began;
        private long fetchingSince;
        private long evictedAt;
        private long stepsBefore;

        /** Of the {@link ThreadLimit}, once the attempt's own instance was set up. */
        private int obviouslyFitting;

        /** The stage's limit when the attempt began. */
        private int allowed;

        /** Whether the stage had run out of memory by then. */
        private boolean starved;

        /** The most threads that have run at once while the attempt did, its own included. */
        private int company;

        private volatile int cores;

        /** Whether any of its work could use lent cores. */
        private volatile boolean asksForCores;

        private Pass(Tenant tenant, StageLimit stage, WorkerMemory account) {
            this.tenant = tenant;
            this.stage = stage;
            this.account = account;
        }

        /** The code of a cancelled attempt may never end, so nobody waits for it. */
        private boolean runs() {
            return admitted && !tenant.cancelled();
        }

        private boolean isBeside(Pass other) {
            return this != other && runs() && !(waitsForOthers && other != null && other.stage != stage);
        }

        private int threads() {
            return 1 + Math.min(tenant.lentThreads(), cores == 0 ? 0 : cores + 1);
        }

        /** Whether it has done enough since then for a whole {@link #STALL_NANOS}. */
        private boolean hasProgressed(long since) {
            double stepsPerNano = (double) stepsBefore / Math.max(1, since - began);
            return tenant.steps() - stepsBefore > stepsPerNano * STALL_NANOS / STALLED_SLOWDOWN;
        }

        /** Returns when the attempt may run. */
        public void await() throws InterruptedException {
            synchronized (HeapGate.this) {
                while (!admitted) {
                    tenant.checkCancelled();
                    HeapGate.this.wait(TimeUnit.SECONDS.toMillis(1));
                }
            }
        }

        boolean isAdmitted() {
            synchronized (HeapGate.this) {
                return admitted;
            }
        }

        /** How many of its idle cores the attempt may use now. For any thread, and without a lock. */
        public int lentCores() {
            if (!asksForCores) {
                asksForCores = true;
            }
            return Math.min(cores, tenant.lentCores());
        }

        /** Says that the attempt has its operators, and begins to take memory from this share. */
        public void works(WorkerMemory.Share memory) {
            synchronized (HeapGate.this) {
                share = memory;
                if (stage.buffers < 0) {
                    stage.buffers = 0;
                    limit.forget(); // what was proven while the stage waited was proven by others
                }
            }
        }

        /** Says whether the attempt fetches, and so may wait for other tasks. */
        public void fetches(boolean fetches) {
            synchronized (HeapGate.this) {
                fetching = fetches;
                fetchingSince = clock.getAsLong();
                admit();
            }
        }

        /** Says that each lent thread gets an instance of the user's, which may hold a large table. These threads must be shown to fit. */
        public void copiesInstances() {
            synchronized (HeapGate.this) {
                copiesInstances = true;
                obviouslyFitting = limit.obviouslyFitting();
                admit();
            }
        }

        /** Says that the heap has gained an object which all threads share. */
        public void madeSharedObject() {
            synchronized (HeapGate.this) {
                limit.sharedObjectWasMade();
            }
        }

        /** Whether an earlier attempt of the stage has run out of memory. This one then lets no map output stay in memory. */
        public boolean isStarved() {
            synchronized (HeapGate.this) {
                return starved;
            }
        }

        /** Says that the attempt has run out of memory. Returns whether the next one will have fewer threads or outputs beside it. */
        public boolean makeRoom() {
            synchronized (HeapGate.this) {
                int threads = Math.min(allowed, Math.max(company, 1 + tenant.lentThreads()));
                if (threads > 1) {
                    stage.threads = Math.min(stage.threads, threads / 2);
                }
                stage.starved = true;
                return threads > 1 || (!starved && account.keepsOutputs());
            }
        }

        @Override
        public void close() {
            synchronized (HeapGate.this) {
                passes.remove(this);
                admit();
            }
        }
    }
}
