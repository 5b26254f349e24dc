package io.rondo.mapreduce.client;

import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.client.engine.Engine;
import io.rondo.client.engine.TemporaryDirectory;
import io.rondo.dfs.model.StoreUri;
import io.rondo.jobmaster.client.JobClient;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapreduce.JobID;

/** An engine, with the directory in which this process stages jobs for it and the jobs that it has submitted. Thread-safe. */
public final class Session {
    private static final String STAGING = "staging";

    /** The master removes what a client leaves, so a cluster that is gone is not waited for. */
    private static final long CLEANING_MILLIS = 3_000;

    private final Engine engine;

    /** Sorted, since the ids of the two APIs are never equal, but compare as they should. */
    private final Map<JobID, FollowedJob> jobs = new ConcurrentSkipListMap<>();

    private TemporaryDirectory directory;
    private JobReports reports;
    private int areas;
    private boolean closed;

    Session(Engine engine) {
        this.engine = engine;
    }

    Engine engine() {
        return engine;
    }

    /** Whether its jobs end with this process. */
    public boolean embedded() {
        return engine.embedded();
    }

    JobClient master() throws IOException {
        return engine.master()
                .orElseThrow(() -> new IOException("Spark does not report on jobs, tasks or queues here."));
    }

    synchronized JobReports reports() throws IOException {
        if (reports == null) {
            reports = new JobReports(master());
        }
        return reports;
    }

    /**
     * A directory that tasks can read and other users cannot. On a cluster each call names a new one: Hadoop refuses one
     * that exists unless it belongs to the system's user, and in the store it belongs to the certificate's holder.
     */
    synchronized Path stagingArea() throws IOException {
        requireOpen();
        if (directory == null) {
            directory = engine.temporaryDirectory();
        }
        String uri = directory.output(embedded() ? STAGING : STAGING + "-" + ++areas);
        return StoreUri.isInStore(uri)
                ? new Path("rondo", engine.paths().masters().get(0).toString(), StoreUri.path(uri))
                : new Path(URI.create(uri));
    }

    private void requireOpen() throws IOException {
        if (closed) {
            throw new IOException("This process is ending, so it submits no more jobs.");
        }
    }

    /** Starts a job. {@link #close} waits meanwhile, so that it misses none. */
    synchronized FollowedJob start(JobID id, String name, Path file, Engine.PreparedJob job, Runnable release)
            throws IOException {
        requireOpen();
        TemporaryDirectory staging = directory;
        FollowedJob followed = new FollowedJob(engine, id, name, file, () -> {
            release.run();
            staging.remove(file.getParent().getParent().getName() + "/" + id);
        });
        followed.start(job);
        jobs.put(id, followed);
        if (followed.isConfirmed() && engine.master().isPresent()) {
            reports().submitted(id, name, followed.rondoId());
        }
        return followed;
    }

    /** Empty for a job of another process. */
    Optional<FollowedJob> job(JobID id) {
        return Optional.ofNullable(jobs.get(id));
    }

    public List<FollowedJob> unfinished() {
        return jobs.values().stream().filter(job -> !job.hasEnded()).toList();
    }

    /** Submits no more jobs, and returns those that have not ended. */
    public synchronized List<FollowedJob> stopSubmitting() {
        closed = true;
        return unfinished();
    }

    /** Jobs on a cluster go on, and their files stay until the master removes them. Embedded ones are killed. */
    void close() {
        if (embedded()) {
            cleanUp();
            return;
        }
        // An interrupt does not end the store's retries.
        Thread cleaning = new DaemonThreads("hadoop-cleaning").newThread(this::cleanUp);
        cleaning.start();
        try {
            cleaning.join(CLEANING_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void cleanUp() {
        boolean needed = !stopSubmitting().isEmpty();
        try {
            if (engine.embedded()) { // its jobs end first, since they need their files to abort
                engine.close();
                removeDirectory();
            } else if (!needed) {
                removeDirectory();
            }
        } catch (RondoException e) {
            System.err.println("Rondo could not clean up: " + e.getMessage());
        }
    }

    private synchronized void removeDirectory() {
        if (directory != null) {
            directory.close();
        }
    }
}
