package io.rondo.jobmaster.server.core;

import io.rondo.base.undo.UndoLog;
import io.rondo.base.undo.UndoSortedMap;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.server.core.JobGraph.Stage;
import io.rondo.jobmaster.server.core.StageTasks.Condition;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjIntConsumer;

/**
 * The running attempts and map outputs of unfinished jobs at each worker, so that tasks need not be searched. Derived
 * from the jobs, and undone together with them.
 */
final class WorkerIndex {
    private final UndoLog log;
    private final UndoSortedMap<String, Share> byWorker;

    /** The running attempts at one worker, and the number of map outputs there by stage. */
    private record Share(UndoSortedMap<AttemptId, Attempt> running, UndoSortedMap<StageId, Integer> outputs) {
        boolean isEmpty() {
            return running.isEmpty() && outputs.isEmpty();
        }
    }

    WorkerIndex(UndoLog log) {
        this.log = log;
        this.byWorker = new UndoSortedMap<>(log);
    }

    /** The attempts that run at a worker or were assigned to it, in order. */
    Collection<Attempt> running(String worker) {
        Share share = byWorker.get(worker);
        return share == null ? List.of() : share.running.values();
    }

    /** Tells the number of running attempts for each of the {@link #workers}. */
    void forEachCount(ObjIntConsumer<String> action) {
        byWorker.forEach((worker, share) -> action.accept(worker, share.running.size()));
    }

    /** The number of map outputs there that the job needs. */
    int outputs(String worker, Job job) {
        return job.needed().stream()
                .mapToInt(stage -> outputs(worker, new StageId(job.id(), stage.number())))
                .sum();
    }

    /** The number of a stage's map outputs there, needed or not. */
    int outputs(String worker, StageId stage) {
        Share share = byWorker.get(worker);
        return share == null ? 0 : share.outputs.getOrDefault(stage, 0);
    }

    /** The workers with attempts or outputs, in order. */
    Set<String> workers() {
        return byWorker.keySet();
    }

    /** Updates the index after a change of a task. */
    void changed(Job job, int stage, Task before, Task after) {
        before.running().forEach(attempt -> {
            share(attempt.worker()).running.remove(attempt.id());
            dropIfEmpty(attempt.worker());
        });
        after.running().forEach(attempt -> share(attempt.worker()).running.put(attempt.id(), attempt));
        if (job.graph().leavesOutputs(stage)) {
            if (before.done()) {
                count(before.result().worker(), new StageId(job.id(), stage), -1);
            }
            if (after.done()) {
                count(after.result().worker(), new StageId(job.id(), stage), 1);
            }
        }
    }

    /** Adds a job with all its tasks. */
    void add(Job job) {
        job.running().forEach(attempt -> share(attempt.worker()).running.put(attempt.id(), attempt));
        for (Stage stage : job.graph().all()) {
            if (stage.leavesOutputs()) {
                Map<String, Integer> outputs = new HashMap<>();
                job.tasks(stage)
                        .tasks(Condition.DONE)
                        .forEach(map -> outputs.merge(map.result().worker(), 1, Integer::sum));
                outputs.forEach((worker, count) -> count(worker, new StageId(job.id(), stage.number()), count));
            }
        }
    }

    /** Removes a job that is over, forgotten or restarted. */
    void remove(Job job) {
        for (String worker : List.copyOf(byWorker.keySet())) {
            Share share = byWorker.get(worker);
            share.outputs.keySet().stream()
                    .filter(stage -> stage.job().equals(job.id()))
                    .toList()
                    .forEach(share.outputs::remove);
            share.running.keySet().stream()
                    .filter(id -> id.job().equals(job.id()))
                    .toList()
                    .forEach(share.running::remove);
            dropIfEmpty(worker);
        }
    }

    private void count(String worker, StageId stage, int more) {
        Share share = share(worker);
        int outputs = share.outputs.getOrDefault(stage, 0) + more;
        if (outputs == 0) {
            share.outputs.remove(stage);
            dropIfEmpty(worker);
        } else {
            share.outputs.put(stage, outputs);
        }
    }

    private Share share(String worker) {
        return byWorker.computeIfAbsent(worker, name -> new Share(new UndoSortedMap<>(log), new UndoSortedMap<>(log)));
    }

    private void dropIfEmpty(String worker) {
        Share share = byWorker.get(worker);
        if (share != null && share.isEmpty()) {
            byWorker.remove(worker);
        }
    }
}
