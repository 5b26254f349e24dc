package io.rondo.jobmaster.server.core;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.base.wire.Wire;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.JobFeature;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.Replanning;
import java.util.List;

/**
 * What becomes of a job of an earlier {@link JobLevel}. Two releases never share a job's tasks, so that neither has to
 * write the other's bytes.
 *
 * <pre>
 * the job                                             it
 * has prepared its outputs, or is decided             is finished by any worker
 * is of a release that is no peer                     fails, and says to submit it again
 * has finished its tasks                              is committed by any worker
 * has a worker of its own level                       goes on there
 * has started a task, and allows only one attempt     fails, and says to submit it again
 * is any other                                        starts again at this version's level, with its stored plan
 * </pre>
 *
 * <p>A restart does not wait until the upgrade is finalised, or every busy cluster would have to finalise at once. An
 * earlier master cannot replay the record, but it can read the state that follows from it. So a restart waits until no
 * such master is left, and a snapshot replaces the record at once, in case the cluster goes back.
 */
final class JobUpgrade {
    private final JobMasterState state;
    private final Workers workers;
    private final RetryPolicy retries;
    private final int clusterLevel;

    JobUpgrade(JobMasterState state, Workers workers, RetryPolicy retries, int clusterLevel) {
        this.state = state;
        this.workers = workers;
        this.retries = retries;
        this.clusterLevel = clusterLevel;
    }

    /** Returns the submission to journal. Once there is an upgraded worker, new jobs go there, and so need no restart. */
    JobSubmission admit(JobSubmission submission) {
        JobSubmission job = submission.using(submission.features().stream()
                .filter(feature -> feature != JobFeature.STATED_LEVEL)
                .toList());
        return job.level() < JobLevel.CURRENT && !isTooOld(job) && hasWorker(job, JobLevel.CURRENT)
                ? job.atCurrentLevel()
                : job;
    }

    /** Spares a job that is committing, since its decision may have been written without reaching the journal. */
    static List<JobRecord> endIfTooOld(Job job, long now) {
        return isTooOld(job.submission()) && job.state() != JobState.COMMITTING
                ? end(job, JobLevel.tooOld(), now)
                : List.of();
    }

    /** Only for a cluster whose masters are all upgraded, and whose workers have had time to register. */
    List<JobRecord> restartIfStranded(Job job, long now) {
        JobSubmission submission = job.submission();
        boolean stranded = submission.level() < JobLevel.CURRENT
                && job.runsTasks()
                && !(job.state() == JobState.RUNNING && job.schedule().allSettled())
                && !hasWorker(submission, submission.level())
                && hasWorker(submission, JobLevel.CURRENT)
                && job.running().isEmpty();
        if (!stranded || isTooOld(submission)) {
            return List.of();
        }
        JobRecord restart = new JobRecord.Restarted(job.id(), JobLevel.stamp(submission.fingerprint()));
        if (job.hasStartedATask() && !retries.allowsRetries(submission.settings())) {
            return end(job, cannotRestart("it allows only one attempt of a task"), now);
        }
        if (Wire.of(JobRecord.class).level(restart) > clusterLevel) {
            return end(job, cannotRestart("an earlier upgrade was never finalised"), now);
        }
        return List.of(restart);
    }

    /** A job that a master has planned again states that master's level, but has no stored plan. */
    private static boolean isTooOld(JobSubmission submission) {
        return submission.level() < FeatureLevels.PEERS.oldest() || Replanning.isUsedBy(submission);
    }

    private boolean hasWorker(JobSubmission job, int level) {
        return workers.all().stream()
                .anyMatch(worker -> worker.level() == level
                        && worker.slots() > 0
                        && worker.memory().suffices(job.requests())
                        && !state.draining().contains(worker.id()));
    }

    private static RondoException cannotRestart(String cause) {
        return RondoException.user(
                ErrorCode.WRONG_VERSION,
                "The workers were upgraded, and the job cannot start again on them, because " + cause
                        + ". It has committed nothing. Submit it again.");
    }

    private static List<JobRecord> end(Job job, RondoException cause, long now) {
        return JobLifecycle.abort(
                job, new Failure(cause.kind().name(), cause.code(), cause.getMessage(), "", "", "", ""), now);
    }
}
