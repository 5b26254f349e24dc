package io.rondo.jobmaster.client.protocol;

import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcMethod;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The jobmaster's RPC methods for clients. */
public final class ClientProtocol {
    private ClientProtocol() {}

    private static final Set<PeerRole> CLIENTS = Set.of(PeerRole.CLIENT, PeerRole.MASTER);

    public static final RpcMethod<JobSubmission, Submitted> SUBMIT =
            new RpcMethod<>("jobmaster/submit", JobSubmission.class, Submitted.class, CLIENTS);

    /** Replies when the job's version is higher than {@code known}, or after {@code millis}, at most 5 s. */
    public static final RpcMethod<WatchJob, JobStatus> WATCH =
            new RpcMethod<>("jobmaster/watch", WatchJob.class, JobStatus.class, CLIENTS);

    public static final RpcMethod<ListJobs, JobList> LIST =
            new RpcMethod<>("jobmaster/list", ListJobs.class, JobList.class, CLIENTS);

    public static final RpcMethod<ShowJob, JobDetails> SHOW =
            new RpcMethod<>("jobmaster/show", ShowJob.class, JobDetails.class, CLIENTS);

    public static final RpcMethod<KillJob, JobStatus> KILL =
            new RpcMethod<>("jobmaster/kill", KillJob.class, JobStatus.class, CLIENTS);

    public static final RpcMethod<ListWorkers, WorkerList> WORKERS =
            new RpcMethod<>("jobmaster/workers", ListWorkers.class, WorkerList.class, CLIENTS);

    /** Drains a worker, or ends that. Replies when the order is durable. */
    public static final RpcMethod<DrainWorker, WorkerProtocol.Acknowledged> DRAIN =
            new RpcMethod<>("jobmaster/drain", DrainWorker.class, WorkerProtocol.Acknowledged.class, CLIENTS);

    /** Removes what is left of a job that was set aside. Replies when that has begun. */
    public static final RpcMethod<RemoveJob, WorkerProtocol.Acknowledged> REMOVE =
            new RpcMethod<>("jobmaster/remove", RemoveJob.class, WorkerProtocol.Acknowledged.class, CLIENTS);

    /** Sums up the attempts of a job, running or finished. */
    public static final RpcMethod<ShowJob, JobProfile> PROFILE =
            new RpcMethod<>("jobmaster/profile", ShowJob.class, JobProfile.class, CLIENTS);

    public static final RpcMethod<AttemptQuery, AttemptQuery.Page> ATTEMPTS =
            new RpcMethod<>("jobmaster/attempts", AttemptQuery.class, AttemptQuery.Page.class, CLIENTS);

    /** Calls a method that only reads, with a person's rights. Served only on a cluster with certificates. */
    public static final RpcMethod<VisitorCall, VisitorReply> FOR_VISITOR =
            new RpcMethod<>("jobmaster/for-visitor", VisitorCall.class, VisitorReply.class, Set.of(PeerRole.WEB));

    /** The methods that are called in a session, so that each call takes effect at most once. */
    public static final List<RpcMethod<?, ?>> CHANGES = List.of(SUBMIT, KILL, DRAIN, REMOVE, QueueProtocol.CHANGE);

    /** The encoded request of a method, in the name of a person who has shown a certificate to the web server. */
    public record VisitorCall(String user, String method, byte[] request) {}

    public record VisitorReply(byte[] reply) {}

    public record Submitted(String job) {}

    public record WatchJob(String job, long known, long millis) {}

    /** @param before the id of a job, to list only jobs submitted before it; empty for the newest */
    public record ListJobs(int most, String before, JobFilter filter) {
        public ListJobs {
            filter = Objects.requireNonNullElse(filter, JobFilter.ALL);
        }

        public ListJobs(int most, String before) {
            this(most, before, JobFilter.ALL);
        }
    }

    public record ShowJob(String job) {}

    /** @param user the user who kills the job */
    public record KillJob(String job, String reason, String user) {}

    public record ListWorkers() {}

    public record RemoveJob(String job) {}

    public record DrainWorker(String worker, boolean on) {}

    /**
     * @param jobs the newest first
     * @param setAside jobs with records that the master cannot apply; they stay until a person removes them
     * @param incomplete whether finished jobs are missing, since the store cannot be read
     * @param next the value of {@code before} with which the list goes on; empty at its end. A search that takes long
     *     ends early, with fewer jobs than were asked for.
     */
    public record JobList(List<JobStatus> jobs, List<SetAsideJob> setAside, boolean incomplete, String next) {
        public JobList {
            next = Objects.requireNonNullElse(next, "");
        }
    }

    /** {@code name} and {@code user} are empty if they are not known; {@code cause} says why the job was set aside. */
    public record SetAsideJob(String job, String name, String user, String cause) {}

    /**
     * @param workers sorted by id
     * @param lost those that this leader has given up lately, the latest last
     */
    public record WorkerList(List<WorkerInfo> workers, List<LostWorker> lost) {}

    /**
     * A worker that fell silent without having been drained, as it last polled.
     *
     * @param lastHeard in ms since 1970
     */
    public record LostWorker(
            String worker, String host, String bulk, int slots, String version, int level, long lastHeard) {}

    /**
     * @param bulk the address at which it serves map outputs
     * @param running attempts that run there, as last reported
     * @param outputs finished maps whose outputs it holds for jobs that need them
     * @param failures failures for which the worker may be at fault
     * @param suspicion the same number with less weight for older failures
     * @param isolating whether each job runs as a system user of its own
     * @param health null if it is not known
     * @param version for people
     * @param level the newest feature level that the worker supports
     */
    public record WorkerInfo(
            String worker,
            String host,
            String bulk,
            int slots,
            int running,
            int outputs,
            int failures,
            double suspicion,
            WorkerState state,
            boolean isolating,
            WorkerHealth health,
            String version,
            int level,
            TaskMemory memory) {}

    /**
     * Which work a worker gets. The master derives it whenever it is asked.
     *
     * <pre>
     * from               to                 when
     * ACTIVE             SUSPECT            far more has failed there than on other workers
     * SUSPECT            ACTIVE             those failures have aged, or others are worse
     * ACTIVE, SUSPECT    DRAINING, DRAINED  a drain is ordered
     * DRAINING           DRAINED            nothing runs there, and no job needs its outputs
     * DRAINING, DRAINED  ACTIVE, SUSPECT    the drain is called off
     * </pre>
     */
    public enum WorkerState {
        /** All work. */
        ACTIVE,
        /** No work for now, since too much has failed there. */
        SUSPECT,
        /** No new work. It finishes what it has and hands over its outputs. */
        DRAINING,
        /** No work, and no job needs its outputs: it can be stopped. */
        DRAINED
    }

    /** The states of a job. For each request, such as to abort, there is a state before it is carried out. */
    public enum JobState {
        RESERVING,
        RUNNING,
        PREPARING,
        COMMITTING,
        SUCCEEDED,
        ABORTING,
        FAILED,
        KILLED;

        /**
         * The transitions. COMMITTING and ABORTING can follow each other, since the decision is made in the write-once
         * cell: a master that wants to abort may find the job committed, and the other way round.
         */
        public boolean mayBecome(JobState next) {
            return switch (this) {
                case RESERVING -> next == RUNNING || next == ABORTING;
                case RUNNING -> next == PREPARING || next == ABORTING;
                case PREPARING -> next == COMMITTING || next == ABORTING;
                case COMMITTING -> next == SUCCEEDED || next == ABORTING || next == FAILED;
                case ABORTING -> next == FAILED || next == KILLED || next == COMMITTING;
                case SUCCEEDED, FAILED, KILLED -> false;
            };
        }

        public boolean isFinal() {
            return this == SUCCEEDED || this == FAILED || this == KILLED;
        }
    }

    /**
     * The state and progress of a job.
     *
     * @param maps the sum over all map stages
     * @param reduces the sum over all other stages
     * @param failure null unless the job failed or is failing
     * @param counters of a running job those so far
     * @param stages in the order of the submission; empty in lists, and for jobs that ended under earlier versions
     * @param queue the name of the job's queue
     * @param waiting null if the job waits for nothing; a change of it does not raise the version
     */
    public record JobStatus(
            String job,
            long version,
            String name,
            String user,
            JobState state,
            long submitted,
            long finished,
            StageProgress maps,
            StageProgress reduces,
            Failure failure,
            String note,
            Map<String, Long> counters,
            List<StageStatus> stages,
            String queue,
            JobWait waiting) {

        /** The history of earlier versions names no queue. */
        public JobStatus {
            queue = queue == null || queue.isEmpty() ? QueueRule.personal(user) : queue;
        }

        /** The status of a job in its user's queue that waits for nothing. */
        public JobStatus(
                String job,
                long version,
                String name,
                String user,
                JobState state,
                long submitted,
                long finished,
                StageProgress maps,
                StageProgress reduces,
                Failure failure,
                String note,
                Map<String, Long> counters,
                List<StageStatus> stages) {
            this(
                    job, version, name, user, state, submitted, finished, maps, reduces, failure, note, counters,
                    stages, "", null);
        }

        /** A status that names no stages. */
        public JobStatus(
                String job,
                long version,
                String name,
                String user,
                JobState state,
                long submitted,
                long finished,
                StageProgress maps,
                StageProgress reduces,
                Failure failure,
                String note,
                Map<String, Long> counters) {
            this(
                    job, version, name, user, state, submitted, finished, maps, reduces, failure, note, counters,
                    List.of());
        }

        /** The milliseconds from the submission to the job's end, or to {@code now} if it is not over. */
        public long millis(long now) {
            return Math.max(0, (state.isFinal() ? finished : now) - submitted);
        }

        /** The form for lists: the stages of a thousand jobs may not fit into a message. */
        public JobStatus withoutStages() {
            return new JobStatus(
                    job, version, name, user, state, submitted, finished, maps, reduces, failure, note, counters,
                    List.of(), queue, waiting);
        }
    }

    /**
     * The progress of one stage.
     *
     * @param name as in the names of its attempts: {@code reduce2}
     * @param steps see {@link StageSpec}
     * @param skipped whether a {@link Choice} has left it without tasks
     */
    public record StageStatus(String name, String steps, StageProgress progress, boolean skipped) {}

    public record StageProgress(int tasks, int running, int done, double fraction) {}

    /**
     * The failure that ended the job, as it is shown to the user.
     *
     * @param user the user who killed the job; null or empty if it was not killed
     * @param first the message of the task's first failed attempt, which may have caused the later ones; null or empty
     *     unless it differs
     * @param advice for parts of the message that advise the author of a program, the words for the user of a command
     */
    public record Failure(
            String kind,
            String code,
            String message,
            String where,
            String attempt,
            String worker,
            String log,
            String user,
            String first,
            Map<String, String> advice) {

        /** A failure that no other has preceded. */
        public Failure(
                String kind,
                String code,
                String message,
                String where,
                String attempt,
                String worker,
                String log,
                String user) {
            this(kind, code, message, where, attempt, worker, log, user, "", Map.of());
        }

        /** A failure that is not a kill. */
        public Failure(
                String kind, String code, String message, String where, String attempt, String worker, String log) {
            this(kind, code, message, where, attempt, worker, log, "");
        }
    }

    /**
     * @param attempts as many as fit into a message, those that did not succeed first
     * @param unnamed the number of further attempts
     */
    public record JobDetails(JobStatus status, JobSubmission submission, List<AttemptInfo> attempts, int unnamed) {}

    public record AttemptInfo(
            AttemptId attempt, String worker, String state, long started, long ended, String message) {}
}
