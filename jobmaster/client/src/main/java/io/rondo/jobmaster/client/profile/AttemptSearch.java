package io.rondo.jobmaster.client.profile;

import io.rondo.jobmaster.client.protocol.AttemptQuery;
import io.rondo.jobmaster.client.protocol.AttemptRun;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** Finds a page of attempts in one pass over a job's tasks. */
public final class AttemptSearch {
    private final AttemptQuery query;
    private final Comparator<AttemptRun> order;

    /** The attempts up to the end of the page, the last one at the head. */
    private final PriorityQueue<AttemptRun> best;

    private int matches;

    public AttemptSearch(AttemptQuery query) {
        this.query = query;
        this.order = query.scan()
                .map(scan -> Comparator.comparingLong(scan.key()::of))
                .orElseGet(() -> comparator(query.order()))
                .thenComparing(AttemptRun::id);
        this.best = new PriorityQueue<>(order.reversed());
    }

    private static Comparator<AttemptRun> comparator(AttemptQuery.Order order) {
        return switch (order) {
            case EARLIEST -> Comparator.comparingLong(AttemptRun::started);
            case LONGEST -> Comparator.comparingLong(AttemptRun::millis).reversed();
            case LARGEST ->
                Comparator.comparingLong(AttemptRun::inputBytes)
                        .thenComparingLong(AttemptRun::inputRecords)
                        .reversed();
        };
    }

    /** Adds the attempts of one task. */
    public void add(List<AttemptRun> task) {
        for (AttemptRun attempt : task) {
            if (!query.matches(attempt)) {
                continue;
            }
            if (++matches <= (query.page() + 1) * AttemptQuery.PAGE_SIZE) {
                best.add(attempt);
            } else if (order.compare(attempt, best.element()) < 0) {
                best.remove();
                best.add(attempt);
            }
        }
    }

    public AttemptQuery.Page page() {
        return new AttemptQuery.Page(
                best.stream()
                        .sorted(order)
                        .skip((long) query.page() * AttemptQuery.PAGE_SIZE)
                        .toList(),
                matches);
    }
}
