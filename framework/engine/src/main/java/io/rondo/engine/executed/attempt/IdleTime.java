package io.rondo.engine.executed.attempt;

import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.planned.physical.Pipeline;
import io.rondo.engine.planned.physical.PlanNode;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.recorded.CounterLimits;
import io.rondo.engine.recorded.CounterNames;
import io.rondo.engine.recorded.IdleStep;
import io.rondo.plan.cores.IdleCores;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToLongFunction;

/**
 * Counts how long an attempt has used lent cores, and how long a step has left them idle. For the attempt's thread.
 *
 * @param repeated whether the task has had an earlier attempt, so that this one lends no steps
 * @param rows gives the rows that a node's operator has taken
 */
record IdleTime(AttemptState attempt, StageGraph graph, boolean repeated, IntToLongFunction rows) {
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
            stepOnOneThread(idle).ifPresent(step -> counters.put(step.counter(), idle));
        }
    }

    /** The step to name for so much idle time. One that always runs on one thread comes before one that did so only this time. */
    Optional<IdleStep> stepOnOneThread(long millis) {
        List<Pipeline.Obstacle> obstacles = new ArrayList<>(graph.physical().obstacles());
        for (PlanNode node : graph.physical().nodes()) {
            if (repeated && graph.physical().pipelineAt(node.id()).isPresent()) {
                obstacles.add(new Pipeline.Obstacle(
                        node.id(), graph.step(node).shown() + ", since its task was repeated", false));
            }
        }
        return obstacles.stream()
                .filter(obstacle -> rows.applyAsLong(obstacle.node()) > 1)
                .findFirst()
                .map(obstacle -> new IdleStep(obstacle.text(), obstacle.undeclared(), millis));
    }

    /** The thread's time may include that of earlier attempts. */
    private static long processorMillis() {
        return TimeUnit.NANOSECONDS.toMillis(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
    }
}
