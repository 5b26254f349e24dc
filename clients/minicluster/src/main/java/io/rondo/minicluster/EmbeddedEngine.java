package io.rondo.minicluster;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.client.engine.Engine;
import io.rondo.client.engine.EngineProvider;
import io.rondo.client.engine.LocalDirectory;
import io.rondo.client.engine.TemporaryDirectory;
import io.rondo.engine.planner.JobRequest;
import io.rondo.engine.planner.PathResolution;
import io.rondo.engine.storage.LocalStorage;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.submit.JobPreparation;
import io.rondo.plan.storage.Storage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;

/**
 * A minicluster for one client. It starts on a thread of its own while the client plans its first job; the first call
 * that needs it waits, and throws if it cannot start. Closing it kills its jobs first, so that they leave nothing
 * beside their outputs.
 */
public final class EmbeddedEngine implements Engine {
    /** From this many on, the jobs that nobody waits for are looked up. */
    private static final int MAX_UNWATCHED = 100;

    private static final Duration SUBMIT_TIMEOUT = Duration.ofMinutes(1);

    private final Settings settings;
    private final Closer parts = new Closer();
    private final CompletableFuture<MiniCluster> starting;
    private final PathResolution paths = new PathResolution(true);
    private final Storage localFiles = new LocalStorage();
    private final Set<String> unfinished = ConcurrentHashMap.newKeySet();

    private EmbeddedEngine(Settings settings) {
        this.settings = settings;
        this.starting = CompletableFuture.supplyAsync(
                this::startCluster,
                work -> new DaemonThreads("start").newThread(work).start());
    }

    /** Returns at once. The caller closes the engine. */
    public static Engine start(Settings settings) {
        return new EmbeddedEngine(settings);
    }

    /** Offers the engine to {@code Rondo.embedded()}. */
    public static final class Provider implements EngineProvider {
        @Override
        public String name() {
            return EMBEDDED;
        }

        @Override
        public Engine start(Settings settings) {
            return EmbeddedEngine.start(settings);
        }
    }

    private MiniCluster startCluster() {
        Path data = parts.add(LocalDirectory.make()).path().resolve("minicluster");
        MiniClusterSettings shape = new MiniClusterSettings(data, true, 1, 1, 1, settings);
        return parts.add(new MiniCluster(shape, shape.takeDirectory(), Networks.inProcess(), true));
    }

    private MiniCluster cluster() {
        try {
            return starting.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure
                    ? failure
                    : new IllegalStateException("The minicluster cannot start: " + e.getCause(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RondoException(ErrorKind.RETRYABLE, "interrupted", "The calling thread was interrupted.", e);
        }
    }

    @Override
    public Settings settings() {
        return settings;
    }

    @Override
    public boolean embedded() {
        return true;
    }

    @Override
    public PathResolution paths() {
        return paths;
    }

    @Override
    public Storage storage(String uri) {
        return uri.startsWith(localFiles.scheme() + ":")
                ? localFiles
                : cluster().storages().of(uri);
    }

    @Override
    public TemporaryDirectory temporaryDirectory() {
        return LocalDirectory.make();
    }

    @Override
    public PreparedJob prepare(JobRequest request) {
        if (unfinished.size() >= MAX_UNWATCHED) {
            unfinished.removeIf(this::hasEnded);
        }
        JobSubmission submission = new JobPreparation(() -> cluster().store(), this::storage, paths)
                .prepare(request.without(SettingKey.QUEUE)); // it has no named queues
        return new PreparedJob(submission.outputs(), () -> {
            String job = cluster().jobs().submit(submission, SUBMIT_TIMEOUT);
            unfinished.add(job);
            return job;
        });
    }

    @Override
    public JobStatus watch(String job, long known, long millis) {
        JobStatus status = cluster().jobs().watch(job, known, millis);
        if (status.state().isFinal()) {
            unfinished.remove(job);
        }
        return status;
    }

    @Override
    public void kill(String job, String reason) {
        cluster().jobs().kill(job, reason);
    }

    private boolean hasEnded(String job) {
        try {
            return cluster().jobs().watch(job, -1, 0).state().isFinal();
        } catch (RondoException e) {
            return e.kind() == ErrorKind.USER; // it has left the history
        }
    }

    @Override
    public void close() {
        starting.exceptionally(failure -> null).join();
        try (parts) {
            unfinished.removeIf(this::hasEnded);
            unfinished.forEach(job -> kill(job, "Its embedded engine was closed."));
            unfinished.forEach(this::await);
        } finally {
            unfinished.clear();
        }
    }
}
