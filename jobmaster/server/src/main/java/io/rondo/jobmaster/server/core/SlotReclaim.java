package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.server.core.JobGraph.Stage;
import io.rondo.jobmaster.server.core.StageTasks.Condition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Takes back, for tasks that wait, what costs no needed work: speculative attempts, and prefetched maps that are stuck
 * behind long ones. They have not failed. Other slots come back when their tasks end.
 */
final class SlotReclaim {
    /** Prefetched maps are meant to wait for a twentieth of a second. */
    private static final long STUCK_MILLIS = 3_000;

    private final JobMasterState state;
    private final Workers workers;
    private final ShareTree shares;
    private final LiveProgress live;

    SlotReclaim(JobMasterState state, Workers workers, ShareTree shares, LiveProgress live) {
        this.state = state;
        this.workers = workers;
        this.shares = shares;
        this.live = live;
    }

    /** Called at each tick. */
    List<JobRecord> decide(long now) {
        if (shares.total().waiting() == shares.total().retrying()) {
            return List.of();
        }
        Set<Attempt> taken = new LinkedHashSet<>(speculative(now));
        if (state.active().size() > 1) {
            state.atWorkers().forEachCount((id, attempts) -> {
                Workers.Worker worker = workers.find(id);
                if (worker != null && attempts > worker.slots()) {
                    taken.addAll(stuck(worker, now));
                }
            });
        }
        return taken.stream()
                .limit(Results.MAX_LOST)
                .map(attempt -> Preemption.yielded(attempt, now))
                .toList();
    }

    /** As many as slots are missing, in the cluster or under their queue's limit, and the least advanced first. */
    private List<Attempt> speculative(long now) {
        if (shares.total().speculative() == 0) {
            return List.of();
        }
        List<Attempt> taken = new ArrayList<>();
        Map<Account, Integer> takenByQueue = new HashMap<>();
        int shortage = shares.shortage(now);
        for (Attempt attempt : dispensable()) {
            Account queue = shares.find(state.job(attempt.id().job())).queue();
            if (taken.size() < shortage
                    || takenByQueue.getOrDefault(queue, 0) < queue.demand().waiting() - queue.wanted()) {
                taken.add(attempt);
                takenByQueue.merge(queue, 1, Integer::sum);
            }
        }
        return taken;
    }

    /** A speculative attempt that has overtaken the first one stays: it is about to free both slots. */
    private List<Attempt> dispensable() {
        List<Attempt> all = new ArrayList<>();
        for (Job job : state.active()) {
            for (Stage stage : job.state() == JobState.RUNNING ? job.stages().running() : List.<Stage>of()) {
                for (Task task : job.tasks(stage).tasks(Condition.RUNNING_TWICE)) {
                    List<Attempt> both = task.running();
                    if (progress(both.get(1)) <= progress(both.get(0))) {
                        all.add(both.get(1));
                    }
                }
            }
        }
        all.sort(Comparator.comparingDouble(this::progress));
        return all;
    }

    /** A worker starts maps in the order of its polls, and those that run report progress. */
    private List<Attempt> stuck(Workers.Worker worker, long now) {
        return state.atWorkers().running(worker.id()).stream()
                .filter(attempt -> attempt.id().kind() == StageKind.MAP)
                .sorted(Comparator.comparing((Attempt map) -> !live.hasReported(map.id()))
                        .thenComparingLong(Attempt::sequence))
                .skip(worker.slots())
                .filter(map -> now - map.started() > STUCK_MILLIS && !live.hasReported(map.id()))
                .toList();
    }

    private double progress(Attempt attempt) {
        return live.fraction(attempt.id());
    }
}
