package io.rondo.jobmaster.server.core;

import io.rondo.base.error.RondoException;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.Replanning;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides when the job of a client up to 0.4.0 gets a stated {@link JobLevel}. Until then only earlier workers run
 * its tasks, and afterwards only current ones, since neither can read the other's map outputs.
 */
final class JobAdoption {
    private final JobMasterState state;
    private final Workers workers;
    private final WorkerExpiry expiry;

    /** Whether all masters can read the records that replace a job's stages. */
    private final boolean finalised;

    JobAdoption(JobMasterState state, Workers workers, WorkerExpiry expiry, int clusterLevel) {
        this.state = state;
        this.workers = workers;
        this.expiry = expiry;
        this.finalised = clusterLevel > JobLevel.LAST_UNSTATED;
    }

    /** Returns the submission to journal. An earlier client's is adopted unless there are only earlier workers. */
    JobSubmission admit(JobSubmission submission, long now) {
        if (submission.statesLevel() || (anyActive(Workers.Worker::isEarlier) && !hasCurrentWorker())) {
            return submission;
        }
        if (!finalised && workers.count() == 0 && !expiry.gracePeriodOver(now)) {
            throw RondoException.retryable(
                    "workers-registering",
                    "No worker has registered yet with this master, which has led for a few seconds only.");
        }
        return adopted(submission);
    }

    /** Starts a job again if it needs earlier workers, and only current ones are left. */
    List<JobRecord> restartIfStranded(Job job, long now) {
        boolean stranded = job.needsEarlierWorkers()
                && expiry.gracePeriodOver(now)
                && !anyActive(worker -> workers.canRun(worker, job))
                && job.running().isEmpty();
        if (!stranded || !finalised || !hasCurrentWorker()) {
            return List.of();
        }
        try {
            return List.of(
                    new JobRecord.Restarted(job.id(), adopted(job.submission()).fingerprint()));
        } catch (RondoException refused) {
            return JobLifecycle.abort(
                    job, new Failure(refused.kind().name(), refused.code(), refused.getMessage(), "", "", "", ""), now);
        }
    }

    private JobSubmission adopted(JobSubmission submission) {
        // Masters are upgraded before workers, and the job must not wait for that.
        int level = hasCurrentWorker() && !anyActive(worker -> worker.hasLevel(JobLevel.CURRENT))
                ? JobLevel.LAST_UNSTATED + 1
                : JobLevel.CURRENT;
        String fingerprint = JobLevel.stamp(level, submission.fingerprint());
        JobSubmission adopted = Replanning.adopt(submission, fingerprint, finalised);
        SubmissionRules.check(adopted);
        return adopted;
    }

    private boolean hasCurrentWorker() {
        return anyActive(worker -> !worker.isEarlier());
    }

    private boolean anyActive(Predicate<Workers.Worker> wanted) {
        return workers.all().stream()
                .filter(worker -> worker.slots() > 0 && !state.draining().contains(worker.id()))
                .anyMatch(wanted);
    }
}
