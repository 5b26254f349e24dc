package io.rondo.base.lifecycle;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets repeatable work outlast a heap that tasks have filled. The JVM throws its error at whichever thread allocates next, and the
 * task that has caused it usually fails a moment later. It allocates nothing. Thread-safe.
 */
public final class FullHeap {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int MAX_TRIES = 50;
    private static final int MAX_CAUSES = 20;
    private static final String ERROR_NAME = OutOfMemoryError.class.getName();

    private final AtomicInteger failures = new AtomicInteger();

    /** Pauses before the next try. Throws the error if too many tries in a row have met one. */
    public void pauseOrThrow(OutOfMemoryError e) {
        if (failures.incrementAndGet() > MAX_TRIES) {
            throw e;
        }
        LockSupport.parkNanos(PAUSE_NANOS);
    }

    /** Says that a try has succeeded. */
    public void passed() {
        failures.set(0);
    }

    /** Whether a lack of memory is the failure or one of its causes. */
    public static boolean hasCaused(Throwable failure) {
        Throwable at = failure;
        for (int depth = 0; at != null && depth < MAX_CAUSES; depth++) { // causes may form a cycle
            if (at instanceof OutOfMemoryError || hasBrokenClass(at)) {
                return true;
            }
            at = at.getCause();
        }
        return false;
    }

    /** Of an error that has ended a static initialiser, the JVM gives the class's later users only the name. */
    private static boolean hasBrokenClass(Throwable failure) {
        return failure instanceof ExceptionInInitializerError
                && failure.getMessage() != null
                && failure.getMessage().contains(ERROR_NAME);
    }
}
