package io.rondo.client;

import io.rondo.engine.recorded.CounterNames;
import java.util.Map;

/**
 * A job that has succeeded.
 *
 * @param job its id
 * @param counters by {@code group.name}; each task counts once, however often it ran
 */
public record JobResult(String job, Map<String, Long> counters) {
    public JobResult {
        counters = Map.copyOf(counters);
    }

    /** Whether no job has run and nothing has changed, since no input was new, or the load had committed before. */
    public boolean nothingNew() {
        return counters.containsKey(CounterNames.NOTHING_NEW);
    }

    /** A counter's sum; 0 if nobody has counted. */
    public long counter(String group, String name) {
        return counters.getOrDefault(CounterNames.joined(group, name), 0L);
    }
}
