package io.rondo.worker.host;

import io.rondo.base.log.ProcessLog;
import io.rondo.dfs.client.FileStore;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.worker.attempt.AttemptEnvironment;
import io.rondo.worker.attempt.Attempts;
import io.rondo.worker.attempt.JobCode;
import io.rondo.worker.attempt.JobLoaders;
import io.rondo.worker.attempt.RunningAttempt;
import io.rondo.worker.log.AttemptOutput;
import io.rondo.worker.log.LogSink;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs attempts in this process, each job or workflow in its own class loader. Code that ignores interrupts cannot be
 * stopped here: it runs on until it next emits, and its results are ignored.
 */
public final class InProcessTaskRunner implements TaskRunner {
    private static final Logger LOG = LoggerFactory.getLogger(InProcessTaskRunner.class);

    private final FileStore store;
    private final Path scratch;
    private final Attempts attempts;
    private final JobLoaders loaders = new JobLoaders();
    private final LoadOnceCache<JobCode> jobs = new LoadOnceCache<>();

    private final boolean keepsLogs;

    /** @param keepsLogs if false, tasks print to the streams of this process as they are */
    public InProcessTaskRunner(AttemptEnvironment environment, boolean keepsLogs) {
        this.keepsLogs = keepsLogs;
        this.store = environment.store();
        this.scratch = environment.scratch();
        this.attempts = new Attempts(environment);
    }

    @Override
    public Report run(Assignment assignment, JobSubmission submission, RunningAttempt attempt, LogSink log) {
        Attempts.CodeSource code = () -> code(attempt.id().job(), submission);
        if (!keepsLogs) {
            return attempts.run(assignment, code, attempt, submission.taskTimeoutHere(), () -> "");
        }
        attempt.measure();
        // Test runners replace the streams at any time. Who runs a test wants to see what its tasks print.
        AttemptOutput.intercept(!ProcessLog.isOfDaemon());
        AttemptOutput output = new AttemptOutput(attempt.id().job(), submission.user(), log);
        return output.during(() -> attempts.run(assignment, code, attempt, submission.taskTimeoutHere(), output::tail));
    }

    private JobCode code(String job, JobSubmission submission) throws IOException {
        return jobs.get(
                job, () -> JobCode.load(submission, store, scratch.resolve(job).resolve(".code"), loaders));
    }

    @Override
    public void forget(String job) {
        jobs.remove(job, InProcessTaskRunner::close);
    }

    private static void close(JobCode code) {
        try {
            code.close();
        } catch (IOException e) {
            LOG.debug("the code of {} is not closed: {}", code.submission().name(), e.toString());
        }
    }

    @Override
    public void close() {
        attempts.close();
        jobs.removeAll(InProcessTaskRunner::close);
        loaders.close();
    }
}
