package io.rondo.commit.run;

import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.lifecycle.RepeatedTask;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads that the heartbeats of all runs in this process share. They end when no run is left. */
final class Beats {
    /** Several, since a beat waits for its storage. A run whose beat is held up for minutes is taken for dead. */
    private static final int THREADS = 16;

    private static final ScheduledThreadPoolExecutor POOL =
            new ScheduledThreadPoolExecutor(THREADS, new DaemonThreads("run-heartbeat"));

    static {
        POOL.setKeepAliveTime(2 * Heartbeat.INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        POOL.allowCoreThreadTimeOut(true);
        POOL.setRemoveOnCancelPolicy(true);
    }

    private Beats() {}

    /** Repeats the beat until the result is cancelled. */
    static Future<?> repeat(Runnable beat) {
        long millis = Heartbeat.INTERVAL.toMillis();
        return POOL.scheduleWithFixedDelay(RepeatedTask.loggingFailures(beat), millis, millis, TimeUnit.MILLISECONDS);
    }
}
