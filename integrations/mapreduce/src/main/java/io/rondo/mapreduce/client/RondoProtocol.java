package io.rondo.mapreduce.client;

import static io.rondo.mapreduce.client.MasterCalls.ask;

import io.rondo.base.error.RondoException;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol;
import io.rondo.mapreduce.job.HadoopCounters;
import io.rondo.mapreduce.job.StagedJob;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.ipc.ProtocolSignature;
import org.apache.hadoop.mapreduce.Cluster;
import org.apache.hadoop.mapreduce.Counters;
import org.apache.hadoop.mapreduce.Job;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.JobStatus;
import org.apache.hadoop.mapreduce.TaskAttemptID;
import org.apache.hadoop.mapreduce.TaskCompletionEvent;
import org.apache.hadoop.mapreduce.TaskReport;
import org.apache.hadoop.mapreduce.TaskType;
import org.apache.hadoop.mapreduce.security.token.delegation.DelegationTokenIdentifier;
import org.apache.hadoop.security.Credentials;
import org.apache.hadoop.security.authorize.AccessControlList;
import org.apache.hadoop.security.token.Token;

/**
 * Submits, follows and kills jobs for one of Hadoop's {@code Cluster} objects.
 *
 * <p>Each job makes such an object with its own configuration, and then calls {@link #getNewJobID}, stages its files,
 * calls {@link #getQueueAdmins}, writes {@code job.xml} and calls {@link #submitJob}.
 */
final class RondoProtocol extends ReportingProtocol {
    /** Where YARN has the start time of its master. Programs parse it as a long. The last digits tell clients apart. */
    private static final String THIS_PROCESS = Long.toString(
            System.currentTimeMillis() / 1_000 * 1_000_000_000 + new SecureRandom().nextInt(1_000_000_000));

    private static final AtomicInteger LAST_JOB = new AtomicInteger();

    private final Configuration conf;
    private Session session;
    private Path stagingArea;
    private Submission submission;

    /** The job's version when it had no further events, which need not be asked for again until that changes. */
    private volatile EventsSeen eventsSeen;

    private record EventsSeen(JobID job, int count, long version) {}

    RondoProtocol(Configuration conf) {
        super(conf);
        this.conf = conf;
    }

    private synchronized Session session() throws IOException {
        if (session == null) {
            Refusals.checkSecurity(conf);
            try {
                session = Sessions.connect(Sessions.settings(conf));
            } catch (RondoException e) {
                throw new Refusals.Refused(e);
            }
        }
        return session;
    }

    @Override
    JobClient jobs() throws IOException {
        return session().master();
    }

    @Override
    JobReports reports() throws IOException {
        return session().reports();
    }

    @Override
    public synchronized JobID getNewJobID() throws IOException {
        JobID id = new JobID(THIS_PROCESS, LAST_JOB.incrementAndGet());
        submission = new Submission(session(), conf, new Path(getStagingAreaDir(), id + "-cache"));
        return id;
    }

    /** Nobody, since Rondo's rules say who may kill a job. */
    @Override
    public synchronized AccessControlList getQueueAdmins(String queue) throws IOException {
        if (submission != null) {
            submission.beforeConfIsWritten();
        }
        return new AccessControlList(" ");
    }

    @Override
    public synchronized JobStatus submitJob(JobID id, String directory, Credentials credentials) throws IOException {
        Submission begun = submission;
        submission = null;
        StagedJob job = new StagedJob(new Path(directory), org.apache.hadoop.mapred.JobID.downgrade(id));
        JobStatus status = begun.submit(job, credentials).firstReported();
        JobControlAlarm.set();
        return status;
    }

    @Override
    public JobStatus getJobStatus(JobID id) throws IOException {
        Optional<FollowedJob> own = session().job(id);
        JobControlAlarm.set();
        if (own.isPresent()) {
            return own.get().reported();
        }
        return hasMaster() ? super.getJobStatus(id) : null;
    }

    @Override
    public Counters getJobCounters(JobID id) throws IOException {
        Optional<FollowedJob> own = session().job(id);
        if (own.isPresent()) {
            return counters(own.get().status());
        }
        JobClient master = jobs();
        String job = reports().rondoId(id);
        return counters(ask(() -> master.status(job)));
    }

    private static Counters counters(ClientProtocol.JobStatus job) {
        return HadoopCounters.withLaunches(
                HadoopCounters.toHadoop(job.counters()),
                job.maps().done() + job.maps().running(),
                job.reduces().done() + job.reduces().running());
    }

    @Override
    public void killJob(JobID id) throws IOException {
        String reason = "A client of Hadoop asked for it.";
        Optional<FollowedJob> own = session().job(id);
        if (own.isPresent()) {
            own.get().kill(reason);
        } else {
            reports().kill(id, reason);
        }
    }

    @Override
    public TaskCompletionEvent[] getTaskCompletionEvents(JobID id, int from, int most) throws IOException {
        Optional<FollowedJob> own = session().job(id);
        EventsSeen now = own.isEmpty() || most < 1
                ? null
                : new EventsSeen(id, from, own.get().status().version());
        if (!hasMaster() || (now != null && now.equals(eventsSeen))) {
            return TaskCompletionEvent.EMPTY_ARRAY;
        }
        TaskCompletionEvent[] events = super.getTaskCompletionEvents(id, from, most);
        if (events.length == 0) {
            eventsSeen = now;
        }
        return events;
    }

    @Override
    public String[] getTaskDiagnostics(TaskAttemptID attempt) throws IOException {
        String[] failures = super.getTaskDiagnostics(attempt);
        Optional<FollowedJob> own = session().job(attempt.getJobID());
        if (own.isEmpty() || Sessions.launcher() == null || !isAskedForPrinting()) {
            return failures;
        }
        Stream.of(failures).forEach(own.get()::noteFailure);
        return new String[0];
    }

    /** Programs such as Pig ask too, and need the answer. */
    private static boolean isAskedForPrinting() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(Job.class.getName())
                        && frame.getMethodName().equals("printTaskEvents")));
    }

    @Override
    public TaskReport[] getTaskReports(JobID id, TaskType type) throws IOException {
        return hasMaster() ? super.getTaskReports(id, type) : new TaskReport[0];
    }

    private boolean hasMaster() throws IOException {
        return ask(session().engine()::master).isPresent();
    }

    @Override
    public synchronized String getStagingAreaDir() throws IOException {
        try {
            if (stagingArea == null) {
                stagingArea = session().stagingArea();
            }
            return stagingArea.toString();
        } catch (RondoException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Hadoop stages jobs with the file system of this directory. */
    @Override
    public String getSystemDir() throws IOException {
        return getStagingAreaDir();
    }

    @Override
    public String getFilesystemName() throws IOException {
        return new Path(getStagingAreaDir()).getFileSystem(conf).getUri().toString();
    }

    @Override
    public String getJobHistoryDir() throws IOException {
        throw new IOException("Rondo writes no history files of Hadoop's. bin/jobs show JOB describes a job.");
    }

    @Override
    public Cluster.JobTrackerStatus getJobTrackerStatus() {
        return Cluster.JobTrackerStatus.RUNNING;
    }

    @Override
    public long getTaskTrackerExpiryInterval() {
        return 0;
    }

    /** None, as from YARN without Kerberos. */
    @Override
    public Token<DelegationTokenIdentifier> getDelegationToken(Text renewer) {
        return null;
    }

    @Override
    public long renewDelegationToken(Token<DelegationTokenIdentifier> token) throws IOException {
        throw noTokens();
    }

    @Override
    public void cancelDelegationToken(Token<DelegationTokenIdentifier> token) throws IOException {
        throw noTokens();
    }

    private static IOException noTokens() {
        return new IOException("Rondo issues no delegation tokens. Its users have certificates instead.");
    }

    @Override
    public long getProtocolVersion(String protocol, long clientVersion) {
        return versionID;
    }

    @Override
    public ProtocolSignature getProtocolSignature(String protocol, long clientVersion, int methodsHash)
            throws IOException {
        return ProtocolSignature.getProtocolSignature(this, protocol, clientVersion, methodsHash);
    }
}
