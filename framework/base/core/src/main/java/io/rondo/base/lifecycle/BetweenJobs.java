package io.rondo.base.lifecycle;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Lets connectors drop what they keep for a whole process, such as pooled connections, before a task process goes on to
 * another job. Thread-safe.
 */
public final class BetweenJobs {
    private static final List<Runnable> STEPS = new CopyOnWriteArrayList<>();

    private BetweenJobs() {}

    /** The step is run after each job from now on, so a class adds it once, when it is initialised. */
    public static void add(Runnable step) {
        STEPS.add(step);
    }

    /** Only for a process in which no job runs. */
    public static void run() {
        STEPS.forEach(Runnable::run);
    }
}
