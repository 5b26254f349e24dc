package io.rondo.client;

import io.rondo.api.IllegalPlan;
import io.rondo.base.config.SettingKey;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.client.engine.Engine;
import io.rondo.client.engine.IdleRuns;
import io.rondo.engine.executed.connector.Connectors;
import io.rondo.engine.planned.io.HeldResources;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.job.SharedState;
import io.rondo.engine.planned.position.Position;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** What all jobs of one client share: the engine, the threads that follow jobs, and temporary files. */
final class Connection implements AutoCloseable {
    private static final long WATCH_MILLIS = 1_000;

    private final Engine engine;
    private final JobJars jars;
    private final ProgressListeners listeners;

    /** Each of these works for a caller's thread that waits for it, so the callers bound them. */
    private final ExecutorService threads = Executors.newCachedThreadPool(new DaemonThreads("client"));

    private final Set<TemporaryOutputs> temporary = ConcurrentHashMap.newKeySet();
    private final Map<String, HeldResources> held = new ConcurrentHashMap<>();
    private volatile boolean closed;

    Connection(Engine engine) {
        this.engine = new IdleRuns(engine);
        this.jars = new JobJars(engine.embedded());
        this.listeners = new ProgressListeners(this.engine);
    }

    Engine engine() {
        requireOpen();
        return engine;
    }

    JobJars jars() {
        return jars;
    }

    ProgressListeners listeners() {
        requireOpen();
        return listeners;
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("This client of Rondo is closed.");
        }
    }

    /** Work with the engine or with files. */
    interface Call<T> {
        T get() throws IOException;
    }

    /** Does the work, and reports its failure as the client's callers expect it. */
    <T> T call(Call<T> call) throws JobFailed, InterruptedException {
        requireOpen();
        try {
            return call.get();
        } catch (IllegalPlan e) {
            throw JobFailed.of(e);
        } catch (RondoException e) {
            throw JobFailed.of(null, e);
        } catch (IOException | UncheckedIOException e) {
            throw JobFailed.of(
                    null,
                    new RondoException(ErrorKind.RESOURCE, "file-unusable", "The client cannot use a file: " + e, e));
        }
    }

    /** Begins temporary outputs that end with the client at the latest. */
    synchronized TemporaryOutputs openOutputs(boolean collecting) {
        TemporaryOutputs outputs = new TemporaryOutputs(engine(), collecting);
        temporary.add(outputs);
        return outputs;
    }

    void closeOutputs(TemporaryOutputs outputs) {
        despiteInterrupt(outputs::close);
        temporary.remove(outputs);
    }

    /**
     * @param owner the user's class that holds the program
     * @param hints settings for workers that users cannot give
     * @param temporaryResult whether the job's result is an output that ends with the client
     */
    Job submit(
            LoadedProgram program,
            Class<?> owner,
            List<String> arguments,
            List<Path> code,
            Options options,
            Map<String, String> hints,
            boolean temporaryResult) {
        JobRequest plain = JobRequest.of(
                program, arguments, options.sideFiles(), options.settings(), engine.settings(), options.mode());
        Map<String, String> settings = new HashMap<>(plain.settings());
        settings.putAll(hints);
        if (temporaryResult) {
            settings.remove(SettingKey.RUN_ID.key()); // each try needs the result anew
        }
        if (!engine.embedded() && engine.master().isPresent()) { // only a cluster has warm processes
            SharedState.reachedFrom(owner, code, program.loader())
                    .ifPresent(use -> settings.put(JobSubmission.OWN_PROCESS, use));
        }
        int own = Math.min(1, code.size());
        JobRequest request = new JobRequest(
                program,
                code.subList(0, own),
                arguments,
                code.subList(own, code.size()),
                plain.files(),
                settings,
                plain.mode(),
                plain.splitBytes(),
                plain.reducers(),
                plain.user());
        HeldResources resources = new HeldResources(engine.embedded());
        try {
            Engine.PreparedJob prepared = resources.collect(() -> engine.prepare(request));
            if (temporaryResult) {
                refuseIncremental(prepared);
            }
            String job = start(prepared);
            if (!resources.isEmpty()) {
                holdUntilEnd(job, resources);
            }
            return new SubmittedJob(this, job);
        } catch (RuntimeException | Error e) {
            resources.close();
            throw e;
        }
    }

    private static void refuseIncremental(Engine.PreparedJob job) {
        if (job.outputs().isEmpty() // only a run without news has none
                || job.outputs().stream().anyMatch(output -> output.name().startsWith(Position.OUTPUT))) {
            throw new IllegalPlan("store and collect take no incremental input: its position would be committed, and a"
                    + " crash would then lose the rows. Write them to an output in the same job.");
        }
    }

    /** The job is followed here, since its submitter need not wait for it. */
    private synchronized void holdUntilEnd(String job, HeldResources resources) {
        if (closed) {
            resources.close();
            return;
        }
        held.put(job, resources);
        threads.execute(() -> {
            try {
                awaitEnd(job);
            } finally {
                release(job);
            }
        });
    }

    private void awaitEnd(String job) {
        for (long known = -1; !closed && held.containsKey(job); ) {
            try {
                JobStatus status = engine.watch(job, known, WATCH_MILLIS);
                if (status.state().isFinal()) {
                    return;
                }
                known = status.version();
            } catch (RondoException e) {
                if (e.kind() != ErrorKind.RETRYABLE) {
                    return;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(WATCH_MILLIS));
            }
        }
    }

    /** Closes what the sources of a job have held open. It is closed on return, even if another thread was first. */
    void release(String job) {
        HeldResources resources = held.get(job);
        if (resources != null) {
            resources.close();
            held.remove(job);
        }
    }

    /** An interrupt is kept for later: the engine may have the job by then, and nobody would know its id. */
    private String start(Engine.PreparedJob job) {
        try {
            return CompletableFuture.supplyAsync(job.start(), this::execute).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Runs a task on a thread that is interrupted when the client is closed. */
    synchronized void execute(Runnable task) {
        requireOpen();
        threads.execute(task);
    }

    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        for (String job : held.keySet()) {
            if (!engine.embedded()) {
                Connectors.notice("Nobody holds a snapshot for " + job
                        + " any more. It fails if it finds that a table of PostgreSQL changes before it is read.");
            }
            release(job);
        }
        threads.shutdownNow();
        listeners.close();
        despiteInterrupt(() -> {
            try (Closer parts = new Closer()) {
                parts.add(jars);
                if (engine.embedded()) { // its jobs end first, or they would make their directories again
                    temporary.forEach(parts::add);
                    parts.add(engine);
                } else {
                    parts.add(engine);
                    temporary.forEach(parts::add);
                }
            }
        });
    }

    /** Clears the thread's interrupt while it cleans up, since calls to the engine would fail otherwise. */
    private static void despiteInterrupt(Runnable cleaning) {
        boolean interrupted = Thread.interrupted();
        try {
            cleaning.run();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
