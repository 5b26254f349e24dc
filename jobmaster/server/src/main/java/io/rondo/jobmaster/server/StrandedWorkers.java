package io.rondo.jobmaster.server;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds out whether workers reach another master and not the leader, as behind a closed port. ZooKeeper still hears such
 * a leader, so only the leader itself can end its term.
 *
 * <p>A worker that cannot reach the leader asks the other masters, which send it back. It is stranded if another master
 * has heard it later than the leader, at two looks in a row. The leader steps down if more workers are stranded than it
 * hears. So a cluster without workers keeps its leader, and two masters that each hear a part of the workers do not take
 * turns for ever. For one thread.
 */
final class StrandedWorkers {
    private final long timeoutMillis;
    private long epoch = -1;
    private long leadingSince;
    private Set<String> strandedBefore = Set.of();

    /** @param timeoutMillis after this silence a worker counts as lost */
    StrandedWorkers(long timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
    }

    /**
     * Takes one look, and returns whether the leader should step down. The maps have the time since each worker's last
     * poll.
     *
     * @param now in ms, by a clock that is never set
     */
    boolean outnumberTheOthers(long term, long now, Map<String, Long> here, List<Map<String, Long>> elsewhere) {
        if (term != epoch) {
            epoch = term;
            leadingSince = now;
            strandedBefore = Set.of();
        }
        Set<String> stranded = new HashSet<>();
        for (Map<String, Long> ofOneMaster : elsewhere) {
            ofOneMaster.forEach((worker, age) -> {
                long silence = here.getOrDefault(worker, Long.MAX_VALUE);
                if (silence > timeoutMillis && age < silence && age < now - leadingSince) {
                    stranded.add(worker);
                }
            });
        }
        long still = stranded.stream().filter(strandedBefore::contains).count();
        strandedBefore = stranded;
        return still
                > here.values().stream().filter(age -> age <= timeoutMillis).count();
    }
}
