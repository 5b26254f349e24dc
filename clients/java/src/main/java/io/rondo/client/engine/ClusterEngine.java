package io.rondo.client.engine;

import io.rondo.base.config.RunningMiniclusters;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.time.Clock;
import io.rondo.commit.output.LostJobs;
import io.rondo.commit.run.ClusterStart;
import io.rondo.commit.run.RunSites;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.protocol.UserIdentity;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.TaskMemory;
import io.rondo.jobmaster.client.protocol.TaskRequests;
import io.rondo.jobmaster.client.submit.JobPreparation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Rondo's own engine: masters and a store, in other processes or in this one. */
public final class ClusterEngine implements Engine {
    private static final Duration FAILOVER = Duration.ofMinutes(1);

    private final FileStore store;
    private final Storages storages;
    private final JobClient jobs;
    private final PathResolution paths;
    private final Settings settings;
    private final Runnable closing;
    private volatile boolean hasSubmitted;
    private volatile Executor lastStep = Runnable::run;

    /** @param closing releases what the engine owns; it may be called twice */
    public ClusterEngine(
            FileStore store,
            Storages storages,
            JobClient jobs,
            PathResolution paths,
            Settings settings,
            Runnable closing) {
        this.store = store;
        this.storages = storages;
        this.jobs = jobs;
        this.paths = paths;
        this.settings = settings;
        this.closing = closing;
    }

    /** Connects to the masters in {@code rondo.cluster}. Throws if none answers, or if this client is refused. */
    public static ClusterEngine connect(Settings settings) {
        return on(RemoteStore.open(PeerRole.CLIENT, settings.text(SettingKey.CLUSTER), settings), settings);
    }

    /** The same as another user. On a cluster with certificates, the certificate says who the user is. */
    public static ClusterEngine connect(Settings settings, UserIdentity user) {
        return on(RemoteStore.open(PeerRole.CLIENT, settings.text(SettingKey.CLUSTER), settings, user), settings);
    }

    private static ClusterEngine on(RemoteStore opened, Settings settings) {
        RemoteStore remote = opened.mustAnswer();
        // A command with an address means the same on every cluster, so that one can rehearse it on a minicluster.
        boolean sameMachine = RunningMiniclusters.isNamedIn(settings)
                && remote.addresses().stream().allMatch(master -> Address.isLoopback(master.host()));
        return new ClusterEngine(
                remote.store(),
                new Storages(remote.store()),
                JobClient.connect(remote.addresses(), remote.rpc()),
                new PathResolution(false, remote.addresses(), sameMachine),
                settings,
                remote::close);
    }

    /** The master's other calls, such as listing jobs and workers. */
    public JobClient jobs() {
        return jobs;
    }

    @Override
    public Optional<JobClient> master() {
        return Optional.of(jobs);
    }

    @Override
    public Settings settings() {
        return settings;
    }

    @Override
    public boolean embedded() {
        return paths.local();
    }

    @Override
    public PathResolution paths() {
        return paths;
    }

    @Override
    public Storage storage(String uri) {
        return storages.of(uri);
    }

    @Override
    public void removeRecordsBy(Executor lastStep) {
        this.lastStep = lastStep;
    }

    @Override
    public PreparedJob prepare(JobRequest request) {
        JobRequest sized = onWorkers(request);
        LostJobs lost = new LostJobs(
                store::clusterId, holder -> jobs.status(holder.job()).state().isFinal());
        JobSubmission submission = new JobPreparation(store, storages::of, paths)
                .prepare(
                        sized,
                        new ClusterStart(new RunSites(storages::of, settings, Clock.SYSTEM), lost, sized, lastStep));
        return new PreparedJob(submission.outputs(), () -> submit(submission));
    }

    /**
     * The request with the slots of the workers that can run it, and the memory of the smallest. While there are
     * none, it keeps the submitter's slots.
     */
    public JobRequest onWorkers(JobRequest request) {
        TaskRequests asked = new TaskRequests(request.settings());
        List<TaskMemory.ProcessSize> processes = workers().stream()
                .filter(worker -> worker.state() == ClientProtocol.WorkerState.ACTIVE)
                .filter(worker -> worker.memory().suffices(asked))
                .map(worker -> worker.memory().processFor(asked, worker.slots(), false))
                .toList();
        int slots = processes.stream().mapToInt(TaskMemory.ProcessSize::tasks).sum();
        return request.on(
                slots > 0 ? slots : request.reducers().slots(),
                processes.stream()
                        .mapToLong(TaskMemory.ProcessSize::enginePerTask)
                        .min()
                        .orElse(0),
                processes.stream()
                        .mapToLong(TaskMemory.ProcessSize::heap)
                        .filter(heap -> heap > 0)
                        .min()
                        .orElse(0));
    }

    private List<ClientProtocol.WorkerInfo> workers() {
        try {
            return jobs.workers(Duration.ofSeconds(2));
        } catch (RondoException noLeader) {
            return List.of(); // the submission waits for one, or reports it
        }
    }

    /** The first job learns soon that no master leads. Later ones wait longer, since a workflow would lose its work. */
    private String submit(JobSubmission submission) {
        String job = hasSubmitted ? jobs.submit(submission, FAILOVER) : jobs.submit(submission);
        hasSubmitted = true;
        return job;
    }

    @Override
    public JobStatus watch(String job, long known, long millis) {
        return jobs.watch(job, known, millis);
    }

    @Override
    public void kill(String job, String reason) {
        jobs.kill(job, reason);
    }

    @Override
    public TemporaryDirectory temporaryDirectory() {
        return embedded() ? LocalDirectory.make() : new StoreDirectory(store);
    }

    @Override
    public void close() {
        closing.run();
    }
}
