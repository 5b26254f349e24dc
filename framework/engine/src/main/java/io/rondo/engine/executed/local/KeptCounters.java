package io.rondo.engine.executed.local;

import io.rondo.api.Counter;
import io.rondo.engine.executed.operator.TaskThread;
import io.rondo.engine.recorded.CounterLimits;
import io.rondo.engine.recorded.CounterNames;
import java.util.Map;
import java.util.TreeMap;

/** Counters in memory, by {@code group.name}, for tests. Other threads than the one that made them are refused. */
public final class KeptCounters {
    private final Map<String, Long> values = new TreeMap<>();
    private final TaskThread thread = new TaskThread();

    public Counter counter(String group, String name) {
        thread.require();
        String key = CounterNames.of(group, name);
        CounterLimits.check(key, 0); // these may be the counters of many tasks
        return new Counter() {
            @Override
            public void add(long amount) {
                thread.require();
                values.merge(key, amount, Long::sum);
            }

            @Override
            public long value() {
                return values.getOrDefault(key, 0L);
            }
        };
    }

    /** Adds to one of the engine's counters. */
    public void add(String counter, long amount) {
        values.merge(counter, amount, Long::sum);
    }

    /**
     * The current values; a view.
     *
     * @throws IllegalStateException if another thread was refused before
     */
    public Map<String, Long> values() {
        thread.check();
        return values;
    }
}
