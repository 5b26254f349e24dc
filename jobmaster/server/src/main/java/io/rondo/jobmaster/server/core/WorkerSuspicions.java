package io.rondo.jobmaster.server.core;

import io.rondo.base.undo.UndoLog;
import io.rondo.base.undo.UndoSortedMap;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Estimates how likely each worker is at fault for the failures on it. A failure counts one, and half as much after
 * each {@link #HALF_LIFE_MILLIS}, so a worker that has recovered gets work again.
 *
 * <p>For a failure in user code, it is known only later whose fault it was: the job's if it fails on other workers too,
 * the worker's if the task succeeds elsewhere. Times are those of the journal's records, so all leaders compute the
 * same values.
 *
 * <p>Failures outside user code, and outputs that cannot be fetched, count against the worker at once. At most a third
 * of the workers are avoided, so that a broken job cannot disable the cluster.
 */
final class WorkerSuspicions {
    static final double HALF_LIFE_MILLIS = 300_000;

    /** The value from which a worker is avoided, just below three failures at once. */
    static final double AVOID_THRESHOLD = 2.9;

    /** If tasks fail on all workers, the cause is elsewhere. So only workers far above the mean are avoided. */
    private static final double MEAN_FACTOR = 2;

    /**
     * At most one in this many workers is avoided, as in YARN for the nodes of an application. Avoiding more would cost
     * more than it saves.
     */
    private static final int AVOIDED_DIVISOR = 3;

    /** Values below this are dropped. */
    private static final double MIN_WEIGHT = 0.01;

    private final UndoSortedMap<String, Suspicion> byWorker;

    /** The value at a time, and the number of failures it comes from. */
    record Suspicion(double weight, long at, int failures) {
        double now(long time) {
            return weight * Math.pow(0.5, Math.max(0, time - at) / HALF_LIFE_MILLIS);
        }
    }

    WorkerSuspicions(UndoLog log) {
        byWorker = new UndoSortedMap<>(log);
    }

    /** All values, for {@link #restore}. */
    Map<String, Suspicion> all() {
        return Map.copyOf(byWorker);
    }

    void restore(Map<String, Suspicion> all) {
        byWorker.clear();
        byWorker.putAll(all);
    }

    void failed(String worker, long time) {
        byWorker.entrySet().stream()
                .filter(known -> known.getValue().now(time) < MIN_WEIGHT)
                .map(Map.Entry::getKey)
                .toList()
                .forEach(byWorker::remove);
        Suspicion before = byWorker.getOrDefault(worker, new Suspicion(0, time, 0));
        byWorker.put(worker, new Suspicion(before.now(time) + 1, time, before.failures() + 1));
    }

    double of(String worker, long now) {
        Suspicion known = byWorker.get(worker);
        return known == null ? 0 : known.now(now);
    }

    /** The number of failures, as long as they matter. */
    int failures(String worker) {
        Suspicion known = byWorker.get(worker);
        return known == null ? 0 : known.failures();
    }

    /** Whether any worker may have to be avoided. */
    boolean any(long now) {
        return byWorker.values().stream().anyMatch(suspicion -> suspicion.now(now) >= AVOID_THRESHOLD);
    }

    /** Those of the workers that get no work for now: the most suspect first, and at most a third. */
    Set<String> avoided(Collection<String> workers, long now) {
        if (!any(now)) {
            return Set.of();
        }
        double mean = workers.stream()
                .mapToDouble(worker -> of(worker, now))
                .average()
                .orElse(0);
        return workers.stream()
                .filter(worker -> of(worker, now) >= Math.max(AVOID_THRESHOLD, MEAN_FACTOR * mean))
                .sorted(Comparator.comparingDouble((String worker) -> -of(worker, now))
                        .thenComparing(Comparator.naturalOrder()))
                .limit(workers.size() / AVOIDED_DIVISOR)
                .collect(Collectors.toSet());
    }
}
