package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.LostWorkers;
import io.rondo.jobmaster.server.core.JobRecord.AttemptEnd;
import io.rondo.jobmaster.server.core.JobRecord.AttemptEnded;
import io.rondo.jobmaster.server.core.JobRecord.Draining;
import io.rondo.jobmaster.server.core.JobRecord.MapLost;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives up workers that are silent for too long, with their attempts and outputs. Silence counts only while this master
 * could hear workers: after a change of leader, a pause, or a jump of the clock, every worker has the whole timeout
 * again.
 *
 * <p>A journaled time in the future counts as elapsed: an early retry is cheap, whereas waiting for a clock that was
 * set back could take hours.
 */
final class WorkerExpiry {
    /** Ticks come every half second. After a longer gap, this process was paused and could receive no poll. */
    private static final long PAUSE_THRESHOLD_MILLIS = 2_000;

    private final JobMasterState state;
    private final Workers workers;
    private final long timeoutMillis;
    private long listeningSince = Long.MIN_VALUE;
    private long lastTick;

    WorkerExpiry(JobMasterState state, Workers workers, long timeoutMillis) {
        this.state = state;
        this.workers = workers;
        this.timeoutMillis = timeoutMillis;
    }

    /** Whether this master has listened for so long that each worker that is there has registered. */
    boolean gracePeriodOver(long now) {
        return listeningSince != Long.MIN_VALUE && now - listeningSince > timeoutMillis;
    }

    List<JobRecord> tick(long now) {
        long since = now - lastTick;
        lastTick = now;
        if (listeningSince == Long.MIN_VALUE || since < 0 || since > PAUSE_THRESHOLD_MILLIS) {
            listeningSince = now;
            workers.capLastPolls(now);
        }
        if (!gracePeriodOver(now)) {
            return List.of();
        }
        workers.expire(now - timeoutMillis, state.draining());
        List<JobRecord> records = lost(now).limit(Results.MAX_LOST).collect(Collectors.toCollection(ArrayList::new));
        for (String worker : state.draining()) {
            if (workers.gone(worker)) { // ids are never used again
                records.add(new Draining(worker, false, now));
            }
        }
        return records;
    }

    /**
     * The attempts and outputs of workers that are gone. An output is given up only when it is needed, perhaps much
     * later.
     */
    private Stream<JobRecord> lost(long now) {
        Set<String> gone = state.atWorkers().workers().stream()
                .filter(workers::gone)
                .collect(Collectors.toCollection(TreeSet::new));
        Stream<JobRecord> attempts = gone.stream()
                .flatMap(worker -> state.atWorkers().running(worker).stream())
                .map(attempt ->
                        new AttemptEnded(attempt.id(), AttemptEnd.LOST, LostWorkers.message(attempt.worker()), now));
        Stream<JobRecord> outputs = state.neededStages()
                .flatMap(
                        stage -> state.outputsAt(gone, stage).limit(Results.MAX_LOST)) // flatMap makes all of a stage's
                .map(map -> new MapLost(
                        map.id().job(),
                        map.id().task(),
                        LostWorkers.message(map.worker()),
                        false,
                        now,
                        map.id().stage()));
        return Stream.concat(attempts, outputs);
    }
}
