package io.rondo.base.leader;

import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.time.Clock;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Detects that the loop is stuck in one piece of work. A hung leader would otherwise lead for ever, as another thread
 * sends its heartbeats to ZooKeeper.
 */
final class StallDetector implements AutoCloseable {
    private final Clock clock;
    private final Duration limit;
    private final ScheduledExecutorService timer;
    private volatile boolean working;
    private volatile long since;

    StallDetector(String name, Clock clock, Duration limit) {
        this.clock = clock;
        this.limit = limit;
        this.timer = Executors.newSingleThreadScheduledExecutor(new DaemonThreads(name + "-watch"));
    }

    void start(Runnable stalled) {
        long period = Math.max(1, limit.toMillis() / 4);
        timer.scheduleWithFixedDelay(
                () -> {
                    if (working && clock.nanos() - since > limit.toNanos()) {
                        stalled.run();
                    }
                },
                period,
                period,
                TimeUnit.MILLISECONDS);
    }

    /** Called when a piece of work begins. */
    void working() {
        since = clock.nanos();
        working = true;
    }

    /** Called when there is no work, for however long. */
    void idle() {
        working = false;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
