package io.rondo.jobmaster.server.core;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.jobmaster.client.protocol.JobFilter;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.LocationLog;
import io.rondo.jobmaster.client.protocol.QueueProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.server.core.JobRecord.OutputStep;
import java.util.List;
import java.util.Set;

/** The commands of the jobmaster's core. */
public sealed interface JobCommand {
    /**
     * @param above the new job gets a higher number than this: if the journal is new, the history may have jobs up to
     *     it
     * @param groups those of the job's user; needed only for a named queue
     */
    record Submit(JobSubmission submission, long above, List<String> groups) implements JobCommand {
        public Submit(JobSubmission submission) {
            this(submission, 0, List.of());
        }
    }

    /** @param levels those that the worker supports */
    record Poll(WorkerProtocol.Poll poll, FeatureLevels levels) implements JobCommand {
        public Poll(WorkerProtocol.Poll poll) {
            this(poll, FeatureLevels.PEERS);
        }
    }

    record Report(WorkerProtocol.Reports reports) implements JobCommand {}

    /** Advances a job to its next state if that is possible. */
    record Advance(String job) implements JobCommand {}

    /**
     * Sent at regular intervals.
     *
     * @param mastersUpgraded whether all masters that run have this version's feature level
     */
    record Tick(boolean mastersUpgraded) implements JobCommand {
        public Tick() {
            this(true);
        }
    }

    /** @param user the user who kills the job */
    record Kill(String job, String reason, String user) implements JobCommand {}

    /** Drains a worker, or ends that. */
    record Drain(String worker, boolean on) implements JobCommand {}

    record ListWorkers() implements JobCommand {}

    record ListQueues() implements JobCommand {}

    record ChangeQueues(QueueProtocol.ChangeQueues change) implements JobCommand {}

    /** The hosts near each split have been read from the job file. */
    record SplitsKnown(String job, List<List<String>> hosts) implements JobCommand {}

    /** A step of all outputs in Rondo's store is done. */
    record StoreDone(String job, OutputStep step) implements JobCommand {}

    record StoreFailed(String job, ErrorKind kind, String code, String message) implements JobCommand {}

    /** Asks for all that is known of a finished job, for the history. */
    record AskFinished(String job) implements JobCommand {}

    /** A finished job is in the history, so it can be forgotten. */
    record HistoryWritten(String job) implements JobCommand {}

    /** Asks for the files that unfinished jobs refer to, as a {@link Needed}. */
    record AskNeeded() implements JobCommand {}

    /** Asks for {@link JobCounts}. */
    record Count() implements JobCommand {}

    /** URIs of job files, programs, libraries and side files. */
    record Needed(Set<String> files) {}

    /** The decision that was found in the write-once cell. */
    record DecisionKnown(String job, boolean commit) implements JobCommand {}

    /**
     * Asks for what an effect on the store needs to know of its job. Refused with {@code stale-effect} if the effect is
     * no longer needed.
     */
    record AskStoreJob(JobEffect.OnStore effect) implements JobCommand {}

    /** Asks for the manifests of a job's finished tasks, from this task on. */
    record ListManifests(String job, int from) implements JobCommand {}

    /** Removes what is left of a job that was set aside, on a user's request. */
    record Remove(String job) implements JobCommand {}

    /** What was left of a job that was set aside is removed. */
    record Removed(String job) implements JobCommand {}

    record Watch(String job) implements JobCommand {}

    /** Lists the newest jobs with a lower number than {@code before}. */
    record ListJobs(int most, long before, JobFilter filter) implements JobCommand {
        public ListJobs(int most) {
            this(most, Long.MAX_VALUE, JobFilter.ALL);
        }
    }

    record Show(String job) implements JobCommand {}

    /** Asks for the {@link JobAttempts} of a job. */
    record AskAttempts(String job) implements JobCommand {}

    record Describe(String job) implements JobCommand {}

    record LocateMaps(String job, int stage, LocationLog.Cursor cursor) implements JobCommand {}
}
