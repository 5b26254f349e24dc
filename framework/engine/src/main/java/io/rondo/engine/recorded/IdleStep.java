package io.rondo.engine.recorded;

import io.rondo.base.text.Excerpt;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A step that ran on one thread while cores were idle. It reaches the submitter as a counter.
 *
 * @param text the step and the reason
 * @param undeclared whether {@code stateless()} would remove the reason
 * @param millis in sum over its tasks
 */
public record IdleStep(String text, boolean undeclared, long millis) {
    private static final String OF_STATE = "rondo.stateful-ms ";
    private static final String OF_OTHERS = "rondo.serial-ms ";

    /** The steps that the counters of a task or a job name. */
    public static List<IdleStep> in(Map<String, Long> counters) {
        List<IdleStep> steps = new ArrayList<>();
        for (Map.Entry<String, Long> counter : new TreeMap<>(counters).entrySet()) {
            String name = counter.getKey();
            if (name.startsWith(OF_STATE) || name.startsWith(OF_OTHERS)) {
                steps.add(new IdleStep(
                        name.substring(name.indexOf(' ') + 1), name.startsWith(OF_STATE), counter.getValue()));
            }
        }
        return steps;
    }

    /** The name of its counter, with as much of the text as fits. */
    public String counter() {
        String prefix = undeclared ? OF_STATE : OF_OTHERS;
        String name = prefix + text;
        for (int chars = text.length(); !CounterLimits.isShort(name); chars--) {
            name = prefix + Excerpt.beginning(text, chars) + "…";
        }
        return name;
    }

    public String evidence() {
        return "Cores stayed idle for " + millis / 1000 + " s while one thread ran " + text + ".";
    }

    public String advice() {
        return undeclared
                ? "If the step keeps nothing from one record or group to the next, add .stateless() after it, and it will use them. If each task may have its own state, add .perTask()."
                : "To use them, give the job more tasks with rondo.split-size or .reducers(n).";
    }
}
