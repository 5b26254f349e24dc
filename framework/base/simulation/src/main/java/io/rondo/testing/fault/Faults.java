package io.rondo.testing.fault;

import io.rondo.base.fault.FaultHook;
import io.rondo.base.fault.FaultPoint;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Passes each fault point to the listener of the thread that reached it. Threads inherit the listener of the thread
 * that starts them. So all threads of a daemon report to one listener if the daemon was started under it, and several
 * daemons in one JVM can be told apart.
 */
public final class Faults implements FaultHook {
    private static final InheritableThreadLocal<Consumer<FaultPoint>> LISTENER = new InheritableThreadLocal<>();

    /** For {@link java.util.ServiceLoader}. */
    public Faults() {}

    /** Runs {@code work}. Its fault points, and those of all threads started by it, go to this listener. */
    public static <T> T under(Consumer<FaultPoint> listener, Supplier<T> work) {
        Consumer<FaultPoint> before = LISTENER.get();
        LISTENER.set(listener);
        try {
            return work.get();
        } finally {
            LISTENER.set(before);
        }
    }

    @Override
    public void reached(FaultPoint point) {
        Consumer<FaultPoint> listener = LISTENER.get();
        if (listener != null) {
            listener.accept(point);
        }
    }
}
