package io.rondo.jobmaster.server.core;

import static io.rondo.jobmaster.server.core.JobChanges.require;

import io.rondo.base.undo.UndoLinkedMap;
import io.rondo.base.undo.UndoLog;
import io.rondo.base.undo.UndoMap;
import io.rondo.base.undo.UndoSortedMap;
import io.rondo.base.undo.UndoValue;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.server.core.JobRecord.Draining;
import io.rondo.jobmaster.server.core.JobRecord.Forgotten;
import io.rondo.jobmaster.server.core.JobRecord.JobSubmitted;
import io.rondo.jobmaster.server.core.StageTasks.Condition;
import io.rondo.jobmaster.server.core.StatePages.ForgottenSubmission;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The state of the jobmaster. Only records change it, live and in recovery. Changes since the last {@link #commit} can
 * be undone. A job is one immutable value, so a snapshot only copies references to jobs.
 */
final class JobMasterState {
    /**
     * How long a forgotten job's submission is kept. A client repeats it for some seconds, and it may arrive late and
     * at the next leader.
     */
    private static final long SUBMISSION_RETENTION_MILLIS = 600_000;

    private final UndoLog log = new UndoLog();
    /** Unfinished jobs, in the order of their submission. */
    private final UndoLinkedMap<String, Job> active = new UndoLinkedMap<>(log);

    /** Finished jobs in memory, in the order in which they ended. */
    private final UndoLinkedMap<String, Job> over = new UndoLinkedMap<>(log);

    private final UndoSortedMap<String, SetAsideEntry> setAside = new UndoSortedMap<>(log);
    private final UndoMap<String, String> bySubmission = new UndoMap<>(log);
    /** Submissions of forgotten jobs, the oldest first. Their clients may not have received the job's id yet. */
    private final UndoLinkedMap<String, ForgottenSubmission> forgottenSubmissions = new UndoLinkedMap<>(log);
    /** The number of the last job. */
    private final UndoValue<Long> submissions = new UndoValue<>(log, 0L);

    /** Workers that are being drained, and since when. */
    private final UndoSortedMap<String, Long> draining = new UndoSortedMap<>(log);

    private final UndoValue<QueueRules> queues = new UndoValue<>(log, QueueRules.NONE);
    private final WorkerSuspicions suspicions = new WorkerSuspicions(log);
    private final WorkerIndex atWorkers = new WorkerIndex(log);
    private final Interner shared = new Interner();

    void apply(JobRecord record) {
        String id = record.job() == null ? "" : record.job();
        if (record instanceof Draining order) {
            drain(order);
        } else if (record instanceof JobRecord.QueuesChanged changed) {
            queues.set(new QueueRules(changed.rules()));
        } else if (setAside.containsKey(id)) {
            if (record instanceof Forgotten) {
                forgetSetAside(setAside.remove(id));
            }
        } else if (record instanceof JobSubmitted submitted) {
            submit(submitted);
        } else {
            Job job = job(id);
            require(job != null, "there is no job " + id);
            if (record instanceof Forgotten forgotten) {
                remove(job);
                keepSubmission(job, forgotten.time());
            } else {
                change(job, shared.of(record, job));
            }
        }
    }

    private void keepSubmission(Job job, long time) {
        String submission = job.submission().submission();
        bySubmission.remove(submission);
        if (time > 0) {
            forgottenSubmissions.put(submission, new ForgottenSubmission(submission, job.id(), time));
        }
        while (!forgottenSubmissions.isEmpty()) {
            ForgottenSubmission oldest =
                    forgottenSubmissions.values().iterator().next();
            if (Math.abs(time - oldest.time()) <= SUBMISSION_RETENTION_MILLIS) { // the clock may have been set back
                break;
            }
            forgottenSubmissions.remove(oldest.submission());
        }
    }

    private void submit(JobSubmitted record) {
        JobSubmission submission = record.submission();
        require(!record.job().isEmpty() && job(record.job()) == null, "there is a job " + record.job());
        require(submission != null && submission.submission() != null, "the record has no submission");
        require(
                Math.min(submission.mapTasks(), submission.reduceTasks()) >= 0
                        && Math.max(submission.mapTasks(), submission.reduceTasks()) <= JobSubmission.MAX_TASKS,
                "the job has " + submission.mapTasks() + " maps and " + submission.reduceTasks() + " reducers");
        require(!bySubmission.containsKey(submission.submission()), "there is already a job of this submission");
        submissions.set(
                Math.max(submissions.get() + 1, JobIds.number(record.job()).orElse(0L)));
        active.put(record.job(), Job.submitted(record.job(), submissions.get(), submission, record.time()));
        bySubmission.put(submission.submission(), record.job());
    }

    private void change(Job job, JobRecord record) {
        Job next = JobChanges.after(job, record);
        FailureAttribution.Blame blame = FailureAttribution.of(job, record);
        for (String worker : blame.workers()) {
            next = next.with(FailureAttribution.plus(next.workerFailures(), worker), next.takenFrom());
            suspicions.failed(worker, blame.time());
        }
        if (job.isOver()) {
            over.put(next.id(), next);
        } else if (next.isOver()) {
            remove(job);
            over.put(next.id(), next);
        } else {
            active.put(next.id(), next);
            index(job, next, record);
        }
    }

    /** Except for a restart, a record changes at most one task, or the steps of one output. */
    private void index(Job before, Job after, JobRecord record) {
        AttemptId task = JobChanges.task(record);
        if (task != null) {
            atWorkers.changed(after, task.stage(), before.task(task), after.task(task));
        } else if (record instanceof JobRecord.Restarted) {
            atWorkers.remove(before);
        } else if (record instanceof JobRecord.OutputStepDone done) {
            StageTasks tasks = before.outputTasks();
            for (int i = Job.firstTaskOf(done.output()); i < Job.firstTaskOf(done.output() + 1); i++) {
                atWorkers.changed(
                        after,
                        StageKind.OUTPUT.stage(),
                        tasks.at(i),
                        after.outputTasks().at(i));
            }
        }
    }

    private void remove(Job job) {
        if (active.remove(job.id()) != null) {
            atWorkers.remove(job);
        } else {
            over.remove(job.id());
        }
    }

    private void drain(Draining order) {
        require(order.worker() != null, "the record names no worker");
        if (order.on()) {
            draining.put(order.worker(), order.time());
        } else {
            draining.remove(order.worker());
            for (Job job : List.copyOf(active.values())) {
                if (job.takenFrom().containsKey(order.worker())) {
                    Map<String, Long> others = new HashMap<>(job.takenFrom());
                    others.remove(order.worker());
                    active.put(job.id(), job.with(job.workerFailures(), Map.copyOf(others)));
                }
            }
        }
    }

    /** Makes the changes since the last commit permanent. */
    void commit() {
        log.commit();
    }

    /** Undoes the changes since the last commit. */
    void rollback() {
        log.rollback();
    }

    /** Removes the job of a record that cannot be applied. Its later records are ignored. */
    void setAside(JobRecord record, String cause) {
        String id = record.job() == null ? "" : record.job();
        Job job = job(id);
        JobSubmission submission = job != null ? job.submission() : null;
        if (job != null) {
            remove(job);
        } else if (record instanceof JobSubmitted submitted) {
            submission = submitted.submission();
        }
        if (submission != null && submission.submission() != null) {
            bySubmission.putIfAbsent(submission.submission(), id);
        }
        setAside.put(id, new SetAsideEntry(id, submission, cause));
    }

    private void forgetSetAside(SetAsideEntry job) {
        if (job.submission() != null && job.submission().submission() != null) {
            bySubmission.remove(job.submission().submission(), job.job());
        }
    }

    /** Jobs that were set aside, by id. */
    Map<String, SetAsideEntry> setAside() {
        return setAside;
    }

    boolean isSetAside(String id) {
        return id != null && setAside.containsKey(id);
    }

    /** Null if there is no such job. */
    Job job(String id) {
        Job job = active.get(id);
        return job != null ? job : over.get(id);
    }

    /** The job of a client's submission; null if there is none. */
    String bySubmission(String submission) {
        ForgottenSubmission gone = forgottenSubmissions.get(submission);
        return gone != null ? gone.job() : bySubmission.get(submission);
    }

    /** Unfinished jobs, in the order of their submission. */
    Collection<Job> active() {
        return active.values();
    }

    /** Finished jobs in memory, the first to end first. */
    Collection<Job> over() {
        return over.values();
    }

    /** The number of the last job. */
    long submissions() {
        return submissions.get();
    }

    Set<String> draining() {
        return draining.keySet();
    }

    QueueRules queues() {
        return queues.get();
    }

    WorkerSuspicions suspicions() {
        return suspicions;
    }

    WorkerIndex atWorkers() {
        return atWorkers;
    }

    /** The stages of all jobs whose map outputs are needed. */
    Stream<StageId> neededStages() {
        List<StageId> all = new ArrayList<>();
        active().forEach(job -> job.needed().forEach(stage -> all.add(new StageId(job.id(), stage.number()))));
        return all.stream();
    }

    StageTasks tasks(StageId stage) {
        return job(stage.job()).tasks(stage.number());
    }

    /** The attempts of a stage whose map outputs these workers hold. Searched for as far as they are used. */
    Stream<Attempt> outputsAt(Set<String> workers, StageId stage) {
        int count = workers.stream()
                .mapToInt(worker -> atWorkers.outputs(worker, stage))
                .sum();
        return StreamSupport.stream(tasks(stage).tasks(Condition.DONE).spliterator(), false)
                .map(Task::result)
                .filter(result -> workers.contains(result.worker()))
                .limit(count);
    }

    /** An immutable copy of the state. */
    StatePages capture() {
        List<Job> jobs = new ArrayList<>(active.values());
        jobs.addAll(over.values());
        return new StatePages(
                new StatePages.Cluster(submissions.get(), Map.copyOf(draining), suspicions.all(), queues().all()),
                List.copyOf(setAside.values()),
                List.copyOf(forgottenSubmissions.values()),
                jobs);
    }

    void clear() {
        List.copyOf(active.values()).forEach(atWorkers::remove);
        List.of(active, over, setAside, bySubmission, forgottenSubmissions, draining)
                .forEach(Map::clear);
    }

    void restore(StatePages.Cluster cluster) {
        submissions.set(cluster.submissions());
        draining.putAll(cluster.draining());
        suspicions.restore(cluster.suspicions());
        queues.set(new QueueRules(cluster.queues()));
    }

    void restore(SetAsideEntry job) {
        setAside.put(job.job(), job);
        if (job.submission() != null && job.submission().submission() != null) {
            bySubmission.putIfAbsent(job.submission().submission(), job.job());
        }
    }

    void restore(ForgottenSubmission gone) {
        forgottenSubmissions.put(gone.submission(), gone);
    }

    void restore(Job job) {
        (job.isOver() ? over : active).put(job.id(), job);
        bySubmission.put(job.submission().submission(), job.id());
        if (!job.isOver()) {
            atWorkers.add(job);
        }
    }
}
