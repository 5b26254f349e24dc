package io.rondo.api.local;

import io.rondo.api.Counter;
import java.util.Map;
import java.util.TreeMap;

/**
 * Counters in memory, for a test's own {@link io.rondo.api.TaskContext}. For one thread.
 *
 * @deprecated {@link LocalJobRunner} and the drivers of {@code rondo-testing} return a job's counters
 */
@Deprecated
public final class KeptCounters {
    private final Map<String, Long> values = new TreeMap<>();

    public Counter counter(String group, String name) {
        String key = group + "." + name;
        return new Counter() {
            @Override
            public void add(long amount) {
                values.merge(key, amount, Long::sum);
            }

            @Override
            public long value() {
                return values.getOrDefault(key, 0L);
            }
        };
    }

    /** The current values by {@code group.name}; a view. */
    public Map<String, Long> values() {
        return values;
    }
}
