package io.rondo.jobmaster.server.core;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.StoreUri;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobDetails;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerInfo;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerState;
import io.rondo.jobmaster.client.protocol.JobFilter;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobWait;
import io.rondo.jobmaster.client.protocol.ShuffleCounters;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Manifests;
import io.rondo.jobmaster.server.core.StageTasks.Condition;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Answers the queries of clients and workers about jobs. */
final class JobQueries {

    /** A manifest has a hundred bytes, but a worker may give its chunk a name of some thousand. */
    private static final int MAX_MANIFESTS = 2_000;

    private static final int MAX_JOBS = 1_000;

    private final JobMasterState state;
    private final Workers workers;
    private final LiveProgress live;
    private final OutputMigrations migrations;
    private final ShareTree shares;
    /**
     * Higher than the versions of all earlier terms, so that a client which waits for a newer version gets an answer.
     */
    private final long firstVersion;

    JobQueries(
            long epoch,
            JobMasterState state,
            Workers workers,
            LiveProgress live,
            OutputMigrations migrations,
            ShareTree shares) {
        this.shares = shares;
        this.firstVersion = epoch << 32;
        this.migrations = migrations;
        this.live = live;
        this.state = state;
        this.workers = workers;
    }

    Job job(String id) {
        Job job = state.job(id);
        if (job == null && state.isSetAside(id)) {
            throw RondoException.user(
                    "job-set-aside",
                    "The job " + id + " was set aside, since one of its records cannot be applied: "
                            + state.setAside().get(id).cause() + ". bin/jobs remove " + id
                            + " removes what is left of it.");
        }
        if (job == null) {
            throw RondoException.user(
                    ErrorCode.NO_SUCH_JOB, "There is no job " + id + ". bin/jobs list shows those that are known.");
        }
        return job;
    }

    StoreJob storeJob(JobCommand.AskStoreJob ask) {
        SetAsideEntry aside = state.setAside().get(ask.effect().job());
        if (aside != null && ask.effect() instanceof JobEffect.RemoveSetAside) {
            return new StoreJob(aside.job(), aside.submission(), List.of(), Map.of());
        }
        Job job = job(ask.effect().job());
        if (!JobLifecycle.isNeeded(ask.effect(), job)) {
            throw RondoException.user(
                    "stale-effect", job.id() + " is " + job.state() + ": " + ask.effect() + " comes late.");
        }
        return new StoreJob(job.id(), job.submission(), job.manifests(), ShuffleCounters.without(job.counters()));
    }

    QueueQueries queues(long now) {
        return new QueueQueries(state, workers, shares, now);
    }

    JobStatus status(Job job, long now) {
        return status(job, queues(now).waitOf(job));
    }

    private JobStatus status(Job job, JobWait waiting) {
        JobProgress progress = new JobProgress(job, live.fractions(job));
        return new JobStatus(
                job.id(),
                firstVersion + job.version(),
                job.submission().name(),
                job.submission().user(),
                job.state(),
                job.submitted(),
                job.current().finished(),
                progress.maps(),
                progress.reduces(),
                job.state() == JobState.SUCCEEDED ? null : job.failure(),
                LateRecords.shownNote(job),
                LateRecords.shownCounters(job, ShuffleCounters.without(live.counters(job))),
                progress.stages(),
                job.submission().queue(),
                waiting);
    }

    /** The newest jobs with a lower number than {@code before}. */
    JobList list(int most, long before, JobFilter filter, long now) {
        QueueQueries queues = queues(now);
        int shown = Math.max(1, Math.min(most, MAX_JOBS));
        return new JobList(
                Stream.concat(state.active().stream(), state.over().stream())
                        .filter(job -> job.number() < before)
                        .filter(job -> filter.matches(
                                job.submission().user(),
                                job.state(),
                                job.submission().name()))
                        .sorted(Comparator.comparingLong(Job::number).reversed())
                        .limit(shown)
                        .map(job -> status(job, queues.waitOf(job)).withoutStages())
                        .toList(),
                state.setAside().values().stream()
                        .limit(shown)
                        .map(SetAsideEntry::shown)
                        .toList(),
                false,
                "");
    }

    WorkerList workers(long now) {
        Set<String> eligible = new HashSet<>(workers.ids());
        eligible.removeAll(state.draining());
        Set<String> avoided = state.suspicions().avoided(eligible, now);
        return new WorkerList(
                workers.all().stream()
                        .sorted(Comparator.comparing(Workers.Worker::id))
                        .map(worker -> info(worker, avoided.contains(worker.id()), now))
                        .toList(),
                workers.lost());
    }

    private WorkerInfo info(Workers.Worker worker, boolean avoided, long now) {
        String id = worker.id();
        WorkerState given = avoided ? WorkerState.SUSPECT : WorkerState.ACTIVE;
        if (state.draining().contains(id)) {
            given = migrations.drained(id) ? WorkerState.DRAINED : WorkerState.DRAINING;
        }
        int outputs = 0;
        for (Job job : state.active()) {
            outputs += state.atWorkers().outputs(id, job);
        }
        return new WorkerInfo(
                id,
                worker.host(),
                worker.bulk(),
                worker.slots(),
                state.atWorkers().running(id).size(),
                outputs,
                state.suspicions().failures(id),
                state.suspicions().of(id, now),
                given,
                worker.isolating(),
                worker.health(),
                worker.version(),
                worker.level(),
                worker.memory());
    }

    JobAttempts attempts(Job job, long now) {
        return JobAttempts.of(status(job, now), job, live.running(job), now);
    }

    JobDetails details(Job job, long now) {
        AttemptListing attempts = new AttemptListing();
        for (int stage : job.stageNumbers()) {
            job.tasks(stage).tasks(Condition.TRIED).forEach(attempts::add);
        }
        return attempts.with(status(job, now), job.submission());
    }

    /** Refused with {@code stale-effect} if the job is not over. */
    FinishedJob finished(Job job) {
        if (!job.isOver()) {
            throw RondoException.user(
                    "stale-effect", job.id() + " is " + job.state() + ", so it is not written to the history yet.");
        }
        return new FinishedJob(status(job, null), job);
    }

    /** The files of unfinished jobs, and of jobs that were set aside, which a person may want to examine. */
    JobCommand.Needed needed() {
        Set<String> files = new HashSet<>();
        Stream.concat(
                        state.active().stream().map(Job::submission),
                        state.setAside().values().stream().map(SetAsideEntry::submission))
                .filter(submission -> submission != null && submission.code() != null)
                .forEach(submission -> {
                    files.add(StoreUri.of(submission.jobFile()));
                    submission.code().jars().forEach(jar -> files.add(jar.uri()));
                    if (submission.settings().containsKey(JobSubmission.HADOOP_JOB)) {
                        // One of them names the directory of its files, with a master's address.
                        submission
                                .code()
                                .arguments()
                                .forEach(word -> files.add(word.replaceFirst("^rondo://[^/]*", "rondo:")));
                    }
                });
        return new JobCommand.Needed(files);
    }

    /** @param from the first task whose manifest is wanted */
    Manifests manifests(Job job, int from) {
        return job.stages().manifests(from, MAX_MANIFESTS);
    }
}
