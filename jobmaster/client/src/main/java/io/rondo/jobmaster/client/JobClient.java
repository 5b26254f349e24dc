package io.rondo.jobmaster.client;

import io.rondo.base.error.RondoException;
import io.rondo.base.fault.FaultPoint;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.dfs.client.ClusterProtocol;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.AttemptQuery;
import io.rondo.jobmaster.client.protocol.ClientProtocol;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobDetails;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerInfo;
import io.rondo.jobmaster.client.protocol.JobFilter;
import io.rondo.jobmaster.client.protocol.JobProfile;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.LogProtocol;
import io.rondo.jobmaster.client.protocol.QueueProtocol;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Submits, follows and manages jobs. Calls block; they continue after a change of leader. */
public final class JobClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    /** Long enough for a change of leader and a restart of ZooKeeper, as the job may go on meanwhile. */
    private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(5);

    /** The longest time between two reports of progress. */
    private static final long PROGRESS_MILLIS = 1_000;

    private final JobMasterClient calls;

    private JobClient(JobMasterClient calls) {
        this.calls = calls;
    }

    public static JobClient connect(List<Address> masters, RpcNetwork network) {
        return new JobClient(new JobMasterClient(masters, network));
    }

    /** For a web server with a certificate: a client that only reads, with the rights of this person. */
    public static JobClient forVisitor(List<Address> masters, RpcNetwork network, String person) {
        return new JobClient(new JobMasterClient(masters, network, person));
    }

    /** Submits a job and returns its id. The same submission again returns the same job. */
    public String submit(JobSubmission submission) {
        return submit(submission, TIMEOUT);
    }

    /** The same, with the time for which it is tried while no master answers. */
    public String submit(JobSubmission submission, Duration timeout) {
        FaultPoint.CLIENT_SUBMITTING.reached();
        String job = calls.call(ClientProtocol.SUBMIT, submission, timeout).job();
        FaultPoint.CLIENT_SUBMITTED.reached();
        return job;
    }

    /** Waits for the job's end and reports its progress. */
    public JobStatus await(String job, Consumer<JobStatus> progress) {
        long known = -1;
        while (true) {
            JobStatus status = watch(job, known, PROGRESS_MILLIS);
            known = status.version();
            progress.accept(status);
            if (status.state().isFinal()) {
                return status;
            }
        }
    }

    /** The job's status as soon as its version is above {@code known}, or after {@code millis}. */
    public JobStatus watch(String job, long known, long millis) {
        return calls.call(ClientProtocol.WATCH, new ClientProtocol.WatchJob(job, known, millis), RETRY_TIMEOUT);
    }

    /** The job's status now. */
    public JobStatus status(String job) {
        return calls.call(ClientProtocol.WATCH, new ClientProtocol.WatchJob(job, -1, 0), TIMEOUT);
    }

    /** The URL of the job's page. Empty if the cluster has no web UI, or the master does not tell. */
    public Optional<String> page(String job) {
        try {
            String url = calls.call(ClusterProtocol.PAGES, new ClusterProtocol.Describe(), Duration.ofSeconds(1))
                    .url();
            return url.isEmpty() ? Optional.empty() : Optional.of(url + "jobs/" + job);
        } catch (RondoException e) {
            return Optional.empty();
        }
    }

    /** The newest jobs first. */
    public List<JobStatus> list(int most) {
        return jobs(most, "").jobs();
    }

    /**
     * Lists the newest jobs first, and the jobs that were set aside.
     *
     * @param before the id of a job, to list only jobs submitted before it; empty for the newest
     */
    public JobList jobs(int most, String before) {
        return jobs(most, before, JobFilter.ALL);
    }

    /** The same for the jobs that match a filter. It asks as often as the search of a long history needs. */
    public JobList jobs(int most, String before, JobFilter filter) {
        List<JobStatus> found = new ArrayList<>();
        String next = before;
        JobList part;
        do {
            part = search(most - found.size(), next, filter);
            found.addAll(part.jobs());
            next = part.next();
        } while (found.size() < most && !next.isEmpty() && !part.incomplete());
        return new JobList(found, part.setAside(), part.incomplete(), next);
    }

    /** One step of that search, which takes a few seconds at most; see {@link JobList#next}. */
    public JobList search(int most, String before, JobFilter filter) {
        return calls.call(ClientProtocol.LIST, new ClientProtocol.ListJobs(most, before, filter), TIMEOUT);
    }

    /** Where a job's time went. For a large running job the answer may be some seconds old. */
    public JobProfile profile(String job) {
        return calls.call(ClientProtocol.PROFILE, new ClientProtocol.ShowJob(job), TIMEOUT);
    }

    /** A page of a job's attempts with their times and counters. */
    public AttemptQuery.Page attempts(AttemptQuery query) {
        return calls.call(ClientProtocol.ATTEMPTS, query, TIMEOUT);
    }

    /** The addresses of the masters and storage nodes, and who leads. */
    public ClusterProtocol.ClusterView cluster() {
        return calls.call(ClusterProtocol.DESCRIBE, new ClusterProtocol.Describe(), TIMEOUT);
    }

    /**
     * Starts to remove what is left of a job that was set aside, or gives up the sinks that keep one from ending.
     * Throws USER {@code not-set-aside} if there is no such
     * job, also if it was already removed.
     */
    public void remove(String job) {
        calls.call(ClientProtocol.REMOVE, new ClientProtocol.RemoveJob(job), TIMEOUT);
    }

    public JobDetails show(String job) {
        return calls.call(ClientProtocol.SHOW, new ClientProtocol.ShowJob(job), TIMEOUT);
    }

    /**
     * Reads a page of what the attempts of a job have printed and logged, also while they run. Only the submitter and
     * administrators may.
     *
     * @param attempt the name of an attempt, a task or a stage; empty for all
     * @param from 0, or the {@code next} of the page before
     */
    public LogProtocol.LogPage logs(String job, String attempt, long from) {
        return calls.call(LogProtocol.READ, new LogProtocol.ReadLogs(job, attempt, from), TIMEOUT);
    }

    /**
     * What a job's running attempts do now.
     *
     * @param attempt the name of an attempt, a task or a stage; empty for all
     */
    public LogProtocol.Stacks stacks(String job, String attempt) {
        return calls.call(LogProtocol.READ_STACKS, new LogProtocol.ReadStacks(job, attempt), TIMEOUT);
    }

    /** The whole log of one attempt so far, of less than 5 MiB; empty if it has printed nothing. */
    public String log(AttemptId attempt) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        for (long from = 0; ; ) {
            LogProtocol.LogPage page = logs(attempt.job(), attempt.name(), from);
            page.pieces().forEach(piece -> text.writeBytes(piece.bytes()));
            if (!page.more()) {
                return text.toString(StandardCharsets.UTF_8);
            }
            from = page.next();
        }
    }

    /** The workers that the leader knows, sorted by id. */
    public List<WorkerInfo> workers() {
        return workers(TIMEOUT);
    }

    /** The same with another time to wait for a leader. */
    public List<WorkerInfo> workers(Duration timeout) {
        return allWorkers(timeout).workers();
    }

    /** The workers, and those that were lost lately. */
    public ClientProtocol.WorkerList allWorkers() {
        return allWorkers(TIMEOUT);
    }

    private ClientProtocol.WorkerList allWorkers(Duration timeout) {
        return calls.call(ClientProtocol.WORKERS, new ClientProtocol.ListWorkers(), timeout);
    }

    /**
     * Drains a worker, or lets it take work again. The order survives a change of leader. Throws USER
     * {@code no-such-worker} if there is no such worker.
     */
    public void drain(String worker, boolean on) {
        calls.call(ClientProtocol.DRAIN, new ClientProtocol.DrainWorker(worker, on), TIMEOUT);
    }

    /** The queues with their rules and their use of slots. */
    public QueueProtocol.QueueList queues() {
        return calls.call(QueueProtocol.LIST, new QueueProtocol.ListQueues(), TIMEOUT);
    }

    /**
     * Changes the rules of queues, also for jobs that run. Throws USER {@code access-denied} unless an administrator
     * calls, {@code bad-queue} for a rule that is not valid, and {@code queue-in-use} if a named queue with unfinished
     * jobs would be removed.
     */
    public void changeQueues(QueueProtocol.ChangeQueues change) {
        calls.call(QueueProtocol.CHANGE, change, TIMEOUT);
    }

    /** Kills a job in the name of this process's user. A job that is already committed stays committed. */
    public JobStatus kill(String job, String reason) {
        return calls.call(
                ClientProtocol.KILL, new ClientProtocol.KillJob(job, reason, System.getProperty("user.name")), TIMEOUT);
    }
}
