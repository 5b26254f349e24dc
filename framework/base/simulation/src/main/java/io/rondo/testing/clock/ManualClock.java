package io.rondo.testing.clock;

import io.rondo.base.time.Clock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A clock that starts in 1970 and changes only when a test moves it. Wall-clock time and monotonic time can be moved
 * independently.
 */
public final class ManualClock implements Clock {
    private final AtomicLong millis = new AtomicLong();
    private final AtomicLong nanos = new AtomicLong();

    @Override
    public long millis() {
        return millis.get();
    }

    @Override
    public long nanos() {
        return nanos.get();
    }

    /** Moves both times forward. */
    public void advance(Duration time) {
        millis.addAndGet(time.toMillis());
        nanos.addAndGet(time.toNanos());
    }

    /** Sets the wall clock, forward or back. Monotonic time does not change. */
    public void setWallClock(long newMillis) {
        millis.set(newMillis);
    }
}
