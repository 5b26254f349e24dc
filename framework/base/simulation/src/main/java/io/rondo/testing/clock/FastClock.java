package io.rondo.testing.clock;

import io.rondo.base.time.Clock;

/**
 * A clock that runs fast, for real daemons whose timers a test would otherwise wait for. Only {@link #nanos} keeps real
 * time, so that a leader on a busy machine is not taken for stalled, and its clients keep their sessions.
 */
public final class FastClock implements Clock {
    private final long start = System.currentTimeMillis();
    private final int speed;

    /** @param speed how many of its seconds pass in a real one */
    public FastClock(int speed) {
        this.speed = speed;
    }

    @Override
    public long millis() {
        return start + (System.currentTimeMillis() - start) * speed;
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public long realMillis(long millis) {
        return Math.max(1, millis / speed);
    }
}
