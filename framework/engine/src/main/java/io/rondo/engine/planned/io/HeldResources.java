package io.rondo.engine.planned.io;

import io.rondo.engine.recorded.graph.JobPlan;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/**
 * What sources keep open in the submitter for the sake of a job's tasks, such as a database's snapshot. The submitter
 * closes it when the job ends, or when it stops following the job, so tasks must be able to do without.
 */
public final class HeldResources implements AutoCloseable {
    private static final ThreadLocal<HeldResources> PLANNING = new ThreadLocal<>();

    private final Map<Object, Optional<? extends AutoCloseable>> held = new HashMap<>();

    private final boolean tasksRunHere;

    /** Null until the job is defined. For the planning thread. */
    private JobPlan plan;

    /** For a job whose tasks run in this process. */
    public HeldResources() {
        this(true);
    }

    public HeldResources(boolean tasksRunHere) {
        this.tasksRunHere = tasksRunHere;
    }

    /** Tells the sources what else their job reads and writes. */
    public static void defined(JobPlan plan) {
        Optional.ofNullable(PLANNING.get()).ifPresent(job -> job.plan = plan);
    }

    /** That of the job that this thread plans. */
    public static Optional<JobPlan> plan() {
        return Optional.ofNullable(PLANNING.get()).map(job -> job.plan);
    }

    /** Whether this thread plans a job whose tasks can use an object of this process. */
    public static boolean reachesTasks() {
        return PLANNING.get() != null && PLANNING.get().tasksRunHere;
    }

    /** Plans a job on this thread, and keeps what its sources hold. */
    public <T> T collect(Supplier<T> planning) {
        HeldResources outer = PLANNING.get();
        PLANNING.set(this);
        try {
            return planning.get();
        } finally {
            PLANNING.set(outer);
        }
    }

    /**
     * What the job that this thread plans holds under a key; the first call with the key opens it. Empty, and nothing is
     * opened, if nobody would close it.
     */
    @SuppressWarnings("unchecked")
    public static <T extends AutoCloseable> Optional<T> hold(Object key, Callable<Optional<T>> open) throws Exception {
        HeldResources job = PLANNING.get();
        if (job == null) {
            return Optional.empty();
        }
        if (!job.held.containsKey(key)) {
            job.held.put(key, open.call());
        }
        return (Optional<T>) job.held.get(key);
    }

    public synchronized boolean isEmpty() {
        return held.values().stream().allMatch(Optional::isEmpty);
    }

    /** Repeatable, from any thread. */
    @Override
    public synchronized void close() {
        held.values().forEach(resource -> resource.ifPresent(HeldResources::close));
        held.clear();
    }

    private static void close(AutoCloseable resource) {
        try {
            resource.close();
        } catch (Exception e) {
            // The other system has dropped it already, which does not change the job's outcome.
        }
    }
}
