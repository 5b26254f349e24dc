package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.server.core.JobRecord.Assigned;
import io.rondo.jobmaster.server.core.JobRecord.AttemptPrepared;
import io.rondo.jobmaster.server.core.JobRecord.MapFinished;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets the tasks of a job share equal ids, names of workers and names of counters. Each of these is decoded as a new
 * object, and a job may have a million tasks. No value changes, so this is not part of the state.
 */
final class Interner {
    private static final int MAX = 10_000;

    private final Map<Object, Object> known = new HashMap<>();

    /** An equal record that uses shared objects. */
    JobRecord of(JobRecord record, Job job) {
        if (record instanceof Assigned assigned) {
            AttemptId id = assigned.attempt();
            return new Assigned(
                    new AttemptId(job.id(), id.stage(), id.task(), id.attempt()),
                    one(assigned.worker()),
                    assigned.sequence(),
                    assigned.time());
        }
        if (record instanceof MapFinished finished) {
            return new MapFinished(
                    finished.attempt(),
                    finished.digest(),
                    counters(finished.counters()),
                    finished.time(),
                    finished.manifest());
        }
        if (record instanceof AttemptPrepared prepared) {
            return new AttemptPrepared(
                    prepared.attempt(), prepared.manifest(), counters(prepared.counters()), prepared.time());
        }
        return record;
    }

    @SuppressWarnings("unchecked")
    private <T> T one(T value) {
        if (known.size() > MAX) {
            known.clear();
        }
        Object before = known.putIfAbsent(value, value);
        return before == null ? value : (T) before;
    }

    private Map<String, Long> counters(Map<String, Long> counters) {
        CompactCounters compact = CompactCounters.of(counters);
        List<String> names = one(compact.names());
        return compact.named(names);
    }
}
