package io.rondo.engine.executed.attempt;

import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.planned.physical.Pipeline;
import io.rondo.engine.recorded.CounterLimits;
import io.rondo.engine.recorded.CounterNames;
import io.rondo.engine.recorded.IdleStep;
import io.rondo.plan.cores.IdleCores;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToLongFunction;

/**
 * Counts how long an attempt has used lent cores, and how long a step has left them idle. For the attempt's thread.
 *
 * @param rows gives the rows that a node's operator has taken
 */
record IdleTime(AttemptState attempt, List<Pipeline.Obstacle> obstacles, IntToLongFunction rows) {
    private static final long MIN_MILLIS = 5_000;

    void count(Map<String, Long> counters) {
        long lent = IdleCores.current().busyMillis();
        if (lent > 0 && CounterLimits.roomOfEngine(counters.keySet()) > 0) {
            counters.put(CounterNames.LENT_MILLIS, lent);
        }
        long idle = TimeUnit.NANOSECONDS.toMillis(
                Math.min(attempt.nanosWithIdleCores(), attempt.timer().nanosOf(AttemptTimer.Work.USER_CODE)));
        // More cores do nothing for code that waits, or for a single record.
        if (idle >= MIN_MILLIS
                && processorMillis() >= MIN_MILLIS
                && CounterLimits.roomOfEngine(counters.keySet()) > 0) {
            obstacles.stream()
                    .filter(obstacle -> rows.applyAsLong(obstacle.node()) > 1)
                    .findFirst()
                    .ifPresent(obstacle ->
                            counters.put(new IdleStep(obstacle.text(), obstacle.undeclared(), idle).counter(), idle));
        }
    }

    /** The thread's time may include that of earlier attempts. */
    private static long processorMillis() {
        return TimeUnit.NANOSECONDS.toMillis(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
    }
}
