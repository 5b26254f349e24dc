package io.rondo.engine.recorded;

import io.rondo.base.config.JvmDefault;
import io.rondo.base.log.Warnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The notices that tasks give through counters, so that they reach the submitter from any machine. None fails a job. */
public final class CountedNotices {
    /** The counter of the tasks that were asked for their input before their first record, and had no single answer. */
    public static final String EARLY_INPUT = "rondo.early-input-tasks";

    private CountedNotices() {}

    /** Tells the submitter of the warnings, notices and hints among the counters of a job that has ended. */
    public static void give(Map<String, Long> counters) {
        CountedWarnings.of(counters).forEach(Warnings::give);
        of(counters).forEach(Warnings::notice);
        JvmDefault.notices(counters).forEach(Warnings::hint);
    }

    /** The notices among the counters of a task or a job. */
    public static List<String> of(Map<String, Long> counters) {
        List<String> notices = new ArrayList<>();
        if (counters.containsKey(EARLY_INPUT)) {
            notices.add("context.input() was empty in setup, since the task reads several files or a source."
                    + " Call it in map, where it names the input of each record.");
        }
        for (IdleStep step : IdleStep.in(counters)) {
            notices.add(step.evidence() + " " + step.advice());
        }
        return notices;
    }
}
