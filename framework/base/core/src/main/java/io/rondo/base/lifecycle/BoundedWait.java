package io.rondo.base.lifecycle;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** While it is open, its thread waits for another system under a time limit of its own, and so does not hang. */
public final class BoundedWait implements AutoCloseable {
    private static final Set<Thread> WAITING = ConcurrentHashMap.newKeySet();

    private final Thread thread = Thread.currentThread();
    private final boolean outermost = WAITING.add(thread);

    public static boolean occupies(Thread thread) {
        return WAITING.contains(thread);
    }

    @Override
    public void close() {
        if (outermost) {
            WAITING.remove(thread);
        }
    }
}
