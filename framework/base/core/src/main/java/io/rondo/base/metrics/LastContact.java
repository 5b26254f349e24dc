package io.rondo.base.metrics;

import java.time.Duration;

/** Whether a peer that is asked every few seconds has answered lately. Thread-safe. */
public final class LastContact {
    /** Longer than a change of leader takes with the default settings. */
    private static final long MAX_SILENCE_NANOS = Duration.ofSeconds(20).toNanos();

    private volatile long answered = System.nanoTime() - MAX_SILENCE_NANOS;

    public void answered() {
        answered = System.nanoTime();
    }

    /** False before the first answer. */
    public boolean isRecent() {
        return System.nanoTime() - answered < MAX_SILENCE_NANOS;
    }
}
