package io.rondo.client.engine;

import io.rondo.base.error.RondoException;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.targets.NothingNew;
import io.rondo.engine.recorded.CounterNames;
import io.rondo.engine.recorded.reject.FailOn;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageProgress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Shows a run without news as a job that has succeeded at once, without tasks or outputs. An engine hears
 * only of the positions that move all the same.
 */
public final class IdleRuns extends ForwardingEngine {
    /** No engine begins an id so. */
    private static final String PREFIX = "nothing-new-";

    private static final int MAX_HISTORY = 1_000;

    private final Map<String, JobStatus> ends = new HashMap<>();
    private long runs;

    public IdleRuns(Engine engine) {
        super(engine);
    }

    /** Whether this is the id of such a run. */
    public static boolean isIdle(String job) {
        return job.startsWith(PREFIX);
    }

    @Override
    public PreparedJob prepare(JobRequest request) {
        try {
            return super.prepare(request);
        } catch (NothingNew idle) {
            if (!idle.moves().isEmpty()) {
                PositionJobs.commit(this, idle.moves(), request.settings());
            }
            if (!idle.hasCommitted() && FailOn.NOTHING_NEW.isIn(request.settings())) {
                throw RondoException.user(
                        "input-nothing-new", "The run fails, as --fail-on-nothing-new asks. " + idle.getMessage());
            }
            return new PreparedJob(List.of(), () -> end(idle, request.user()));
        }
    }

    private synchronized String end(NothingNew idle, String user) {
        String job = PREFIX + ++runs;
        long now = System.currentTimeMillis();
        StageProgress none = new StageProgress(0, 0, 0, 1);
        Map<String, Long> counters = Map.of(CounterNames.NOTHING_NEW, 1L);
        ends.put(
                job,
                new JobStatus(
                        job,
                        0,
                        idle.jobName(),
                        user,
                        JobState.SUCCEEDED,
                        now,
                        now,
                        none,
                        none,
                        null,
                        idle.getMessage(),
                        counters));
        ends.remove(PREFIX + (runs - MAX_HISTORY));
        return job;
    }

    private synchronized JobStatus find(String job) {
        return ends.get(job);
    }

    @Override
    public JobStatus watch(String job, long known, long millis) {
        JobStatus end = find(job);
        return end == null ? super.watch(job, known, millis) : end;
    }

    @Override
    public void kill(String job, String reason) {
        if (!isIdle(job)) {
            super.kill(job, reason);
        }
    }
}
