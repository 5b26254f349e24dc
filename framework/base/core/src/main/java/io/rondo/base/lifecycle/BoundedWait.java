package io.rondo.base.lifecycle;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * While it is open, its thread waits for another system under a time limit of its own, and so does not hang. It
 * expires, in case that limit fails.
 */
public final class BoundedWait implements AutoCloseable {
    private static final Map<Thread, Long> EXPIRIES = new ConcurrentHashMap<>();

    private final Thread thread = Thread.currentThread();
    private final boolean outermost;

    public BoundedWait() {
        this(Duration.ofMinutes(30));
    }

    public BoundedWait(Duration longest) {
        outermost = EXPIRIES.putIfAbsent(thread, System.nanoTime() + longest.toNanos()) == null;
    }

    public static boolean occupies(Thread thread) {
        Long expiry = EXPIRIES.get(thread);
        return expiry != null && System.nanoTime() - expiry < 0;
    }

    @Override
    public void close() {
        if (outermost) {
            EXPIRIES.remove(thread);
        }
    }
}
