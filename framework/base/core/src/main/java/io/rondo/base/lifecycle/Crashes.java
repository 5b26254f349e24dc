package io.rondo.base.lifecycle;

/**
 * Tells the owner of this process that its master or worker cannot go on. A command that runs them in its own process then ends, since
 * it would otherwise wait for ever. Without an owner, as in a library's host, nothing more happens. Thread-safe.
 */
public final class Crashes {
    /** Its methods are called on any thread, perhaps with a full heap. */
    public interface Owner {
        /** A thread that the engine needs has ended. */
        void threadDied(Thread thread, Throwable cause);

        /** A task keeps the heap full, and does not stop. */
        void outOfMemory();

        /** The heap may soon be full. A thrashing JVM takes many seconds to load a class, so the other methods should be prepared now. */
        default void heapFills() {}

        /** The collector has begun, or has ceased, to take nearly all the time. */
        default void heapThrashes(boolean thrashes) {}
    }

    private static volatile Owner owner;

    private Crashes() {}

    /** @param newOwner null if the process has none from now on */
    public static void reportTo(Owner newOwner) {
        owner = newOwner;
    }

    public static void threadDied(Thread thread, Throwable cause) {
        Owner known = owner;
        if (known != null) {
            known.threadDied(thread, cause);
        }
    }

    public static void outOfMemory() {
        Owner known = owner;
        if (known != null) {
            known.outOfMemory();
        }
    }

    public static void heapFills() {
        Owner known = owner;
        if (known != null) {
            known.heapFills();
        }
    }

    public static void heapThrashes(boolean thrashes) {
        Owner known = owner;
        if (known != null) {
            known.heapThrashes(thrashes);
        }
    }
}
