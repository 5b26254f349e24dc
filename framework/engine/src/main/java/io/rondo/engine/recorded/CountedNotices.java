package io.rondo.engine.recorded;

import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The notices that tasks give through counters, so that they reach the submitter from any machine. None fails a job. */
public final class CountedNotices {
    /** With a finding's code, the counter of the tasks that have met it. */
    private static final String ACCEPTED = "rondo.accepted ";

    private CountedNotices() {}

    /** Adds the accepted findings of a task to its counters, as far as these have room. */
    public static void count(Set<Finding> met, Map<String, Long> counters) {
        for (Finding finding : met) {
            if (CounterLimits.roomOfEngine(counters.keySet()) > 0) {
                counters.put(ACCEPTED + finding.code(), 1L);
            }
        }
    }

    /** Tells the submitter of the warnings and notices among the counters of a job that has ended. */
    public static void give(Map<String, Long> counters) {
        CountedWarnings.of(counters).forEach(Warnings::give);
        of(counters).forEach(Warnings::notice);
        for (Finding finding : Finding.values()) {
            long tasks = counters.getOrDefault(ACCEPTED + finding.code(), 0L);
            if (tasks > 0) {
                Warnings.notice("Accepted " + finding.code() + " in " + tasks + (tasks == 1 ? " task." : " tasks."));
            }
        }
    }

    /** The notices among the counters of a task or a job. */
    public static List<String> of(Map<String, Long> counters) {
        List<String> notices = new ArrayList<>();
        for (IdleStep step : IdleStep.in(counters)) {
            notices.add(step.evidence() + " " + step.advice());
        }
        return notices;
    }
}
