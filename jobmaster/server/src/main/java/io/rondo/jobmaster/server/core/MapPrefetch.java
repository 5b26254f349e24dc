package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.StageKind;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Decides how many maps a worker gets beyond its slots. Before a free slot gets its next map from the master, it waits
 * for a report, two appends to the journal and a poll. That does not matter if tasks take seconds, but dominates if
 * they are very short. So a worker gets as many more maps as it finishes in that time, and none if its tasks are long,
 * since maps that wait at one worker cannot run on another.
 *
 * <p>Neither journaled nor recovered. The rate is an average with exponentially decreasing weights; the time constant
 * is {@link #MEMORY_MILLIS}.
 */
final class MapPrefetch {
    private static final double MEMORY_MILLIS = 200;
    /** The time for which maps are prefetched: more than the master needs to assign the next one. */
    private static final double PREFETCH_MILLIS = 50;
    /** Each poll of the worker lists these maps. */
    private static final int MAX = 256;

    /** Maps that take longer on average gain little, and would keep other jobs waiting. */
    private static final double SHORT_MILLIS = 1_000;

    private final Map<String, Rate> rates = new HashMap<>();

    /** Maps per millisecond, at a certain time. */
    private record Rate(double maps, long at) {
        double now(long time) {
            return maps * Math.exp(-Math.max(0, time - at) / MEMORY_MILLIS);
        }
    }

    /** Whether the tasks of a stage may be prefetched. The worker's rate does not tell: it may be another job's. */
    static boolean suits(StageKind kind, AttemptDurations done) {
        return kind == StageKind.MAP && done.count() > 0 && done.mean() < SHORT_MILLIS;
    }

    void finished(String worker, int maps, long now) {
        if (maps > 0) {
            Rate before = rates.getOrDefault(worker, new Rate(0, now));
            rates.put(worker, new Rate(before.now(now) + maps / MEMORY_MILLIS, now));
        }
    }

    /**
     * How many maps the worker should have beyond its slots.
     *
     * @param idle maps that are not assigned
     * @param workers all workers: when few maps are left, each worker gets fewer, so that all end together
     */
    int prefetch(String worker, int idle, int workers, long now) {
        Rate rate = rates.get(worker);
        if (rate == null) {
            return 0;
        }
        double maps = rate.now(now) * PREFETCH_MILLIS;
        return (int) Math.min(Math.min(maps, MAX), idle / (2.0 * Math.max(1, workers)));
    }

    void retain(Set<String> workers) {
        rates.keySet().retainAll(workers);
    }
}
