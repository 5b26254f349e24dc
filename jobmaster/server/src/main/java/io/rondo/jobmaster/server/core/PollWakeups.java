package io.rondo.jobmaster.server.core;

import io.rondo.base.leader.CommandResult;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.server.core.JobRecord.Assigned;
import io.rondo.jobmaster.server.core.JobRecord.AttemptEnd;
import io.rondo.jobmaster.server.core.JobRecord.AttemptEnded;
import io.rondo.jobmaster.server.core.JobRecord.AttemptPrepared;
import io.rondo.jobmaster.server.core.JobRecord.Forgotten;
import io.rondo.jobmaster.server.core.JobRecord.MapFinished;
import io.rondo.jobmaster.server.core.JobRecord.MapMoved;
import io.rondo.jobmaster.server.core.StageTasks.Condition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides which long polls to wake after a decision. A finished task frees a slot at one worker, so only that worker is
 * woken: with a thousand workers, waking all of them each time would take all of the master's time. A worker that is
 * missed polls again after some seconds.
 */
final class PollWakeups {
    private final JobMasterState state;
    private final Workers workers;
    private int rotation;

    PollWakeups(JobMasterState state, Workers workers) {
        this.state = state;
        this.workers = workers;
    }

    /** Adds to a decision the effect that wakes the polls which wait for its records. */
    CommandResult<JobRecord, JobEffect> with(CommandResult<JobRecord, JobEffect> decision) {
        if (decision.records().isEmpty()) {
            return decision;
        }
        List<JobEffect> effects = new ArrayList<>(decision.effects());
        effects.add(new RecordScan(decision.records()).wake());
        return new CommandResult<>(
                decision.records(), effects, decision.reply(), decision.guard(), decision.replyIfRefused());
    }

    /** Wakes all workers, after rare events. */
    JobEffect.Wake all() {
        return new JobEffect.Wake(Set.of(), Set.copyOf(workers.ids()));
    }

    /** Wakes as many workers with a free slot as are needed for some tasks. Later ticks choose other workers. */
    JobEffect.Wake forTasks(int tasks) {
        List<String> free = workers.all().stream()
                .filter(worker -> state.atWorkers().running(worker.id()).size() < worker.slots()
                        && !state.draining().contains(worker.id()))
                .map(Workers.Worker::id)
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.rotate(free, rotation++);
        return new JobEffect.Wake(Set.of(), new TreeSet<>(free.subList(0, Math.min(tasks, free.size()))));
    }

    /** Examines the records of a decision before they are applied. */
    private final class RecordScan {
        private final Set<String> jobs = new TreeSet<>();
        private final Set<String> woken = new TreeSet<>(state.draining());
        private final Map<StageId, Integer> finished = new HashMap<>();
        /** Whether there are new tasks to run. */
        private boolean work;

        private boolean all;

        RecordScan(List<JobRecord> records) {
            records.forEach(this::scan);
            finished.forEach(this::finished);
            if (all) {
                woken.addAll(workers.ids());
            } else if (work) {
                addThoseWithRoom();
            }
        }

        JobEffect.Wake wake() {
            return new JobEffect.Wake(jobs, woken);
        }

        private void scan(JobRecord record) {
            if (record instanceof MapFinished || record instanceof AttemptPrepared) {
                AttemptId done = JobChanges.task(record);
                addWorkerOf(done);
                finished.merge(StageId.of(done), 1, Integer::sum);
            } else if (record instanceof AttemptEnded ended) {
                addWorkerOf(ended.attempt());
                work |= ended.end() != AttemptEnd.CANCELLED;
            } else if (record instanceof MapMoved moved) {
                jobs.add(moved.job());
                woken.add(moved.worker());
            } else if (!(record instanceof Assigned || record instanceof Forgotten)) {
                // no other poll waits for assigned tasks and forgotten jobs
                jobs.add(record.job());
                all = true;
            }
        }

        private void addWorkerOf(AttemptId id) {
            Job job = state.job(id.job());
            Attempt attempt = job == null ? null : job.attempt(id);
            if (attempt != null && state.draining().contains(attempt.worker())) {
                all = true; // another worker must take over the output
            } else if (attempt != null) {
                woken.add(attempt.worker());
            }
        }

        private void finished(StageId stage, int more) {
            StageTasks tasks = state.tasks(stage);
            int before = tasks.count(Condition.DONE);
            int after = before + more;
            if (JobChanges.hundredths(tasks.size(), before) != JobChanges.hundredths(tasks.size(), after)) {
                jobs.add(stage.job());
            }
            boolean enough =
                    ReduceSlowStart.enough(tasks.size(), after) && !ReduceSlowStart.enough(tasks.size(), before);
            work |= state.job(stage.job()).needs(stage.number()) && (enough || after == tasks.size());
        }

        /** Reduces may share their slots, so a worker that runs only reduces may have room. */
        private void addThoseWithRoom() {
            for (Workers.Worker worker : workers.all()) {
                long maps = state.atWorkers().running(worker.id()).stream()
                        .filter(attempt -> attempt.id().kind() == StageKind.MAP)
                        .count();
                if (maps < worker.slots()) {
                    woken.add(worker.id());
                }
            }
        }
    }
}
