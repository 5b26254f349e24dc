package io.rondo.client.engine;

import io.rondo.base.config.Settings;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Runs single jobs. The client builds all else on it: lambdas and workflows arrive here as programs with arguments and
 * jars. Thread-safe. Calls block, end when their thread is interrupted, and throw {@code RondoException}.
 */
public interface Engine extends AutoCloseable {
    /** The settings of jobs that do not give their own. */
    Settings settings();

    /** Whether tasks see the class path of this process, and jobs end with it. */
    boolean embedded();

    /** How the paths of programs become URIs. */
    PathResolution paths();

    /** The storage through which the client reads a URI. */
    Storage storage(String uri);

    /**
     * Defines the request's instance of the program, and checks the job. The request's class loader is closed once the
     * job has started; its jars stay until the job ends or the client is closed. Whoever defines the program must make
     * a loader of these jars the thread's context class loader.
     */
    PreparedJob prepare(JobRequest request);

    /**
     * A job that does not run yet.
     *
     * @param start starts the job and returns its id. It runs no user code on the calling thread, since the shutdown
     *     hook waits for it.
     */
    record PreparedJob(List<OutputTarget> outputs, Supplier<String> start) {}

    /**
     * The job's status as soon as its version is above {@code known}, or after {@code millis}. Versions are not
     * negative.
     */
    JobStatus watch(String job, long known, long millis);

    /** Asks for a job's abort, and does not wait for it. Has no effect on a job that has ended. */
    void kill(String job, String reason);

    /**
     * A job without a cluster that has succeeded removes its run's record last. Until then the same job, after a crash,
     * succeeds without running. This gives that step of later jobs to an executor, which may take it after {@link
     * #close}.
     */
    default void removeRecordsBy(Executor lastStep) {}

    /** The master's other calls, such as listing jobs and workers. Empty for an engine without a master. */
    default Optional<JobClient> master() {
        return Optional.empty();
    }

    /** Makes a directory in which tasks can write and read. */
    TemporaryDirectory temporaryDirectory();

    /** Waits for a job's end. */
    default JobStatus await(String job) {
        JobStatus status = watch(job, -1, 0);
        while (!status.state().isFinal()) {
            status = watch(job, status.version(), 1_000);
        }
        return status;
    }

    @Override
    void close();
}
