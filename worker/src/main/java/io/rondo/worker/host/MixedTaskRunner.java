package io.rondo.worker.host;

import io.rondo.base.error.ErrorKind;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.worker.attempt.RunningAttempt;
import io.rondo.worker.log.LogSink;
import java.io.IOException;
import java.util.Optional;

/**
 * Runs attempts in this process, except those of jobs that ask for a JVM for each task, or for options of the JVM.
 *
 * @param inChildren empty if no other process can reach the cluster
 * @param keepsLogs if false, what other processes print goes to the standard error of this one
 */
public record MixedTaskRunner(TaskRunner inProcess, Optional<TaskRunner> inChildren, boolean keepsLogs)
        implements TaskRunner {
    @Override
    public Report run(Assignment assignment, JobSubmission submission, RunningAttempt attempt, LogSink log) {
        if (!ChildJvmTaskRunner.needsOwnProcess(attempt.id(), submission)
                && (attempt.id().kind() == StageKind.OUTPUT
                        || submission.requests().javaOptions(false).isEmpty())) {
            return inProcess.run(assignment, submission, attempt, log);
        }
        if (inChildren.isEmpty()) {
            return new Report.Failed(
                    attempt.id(),
                    ErrorKind.USER,
                    "bad-setting",
                    "The job asks for rondo.jvm-per-task or rondo.task-java-options, but its engine has opened no port for other processes. Give"
                            + " the setting to the engine too, when you start it.",
                    "",
                    "");
        }
        return inChildren.get().run(assignment, submission, attempt, keepsLogs ? log : System.err::write);
    }

    @Override
    public void ended(String job) {
        inChildren.ifPresent(runner -> runner.ended(job));
    }

    @Override
    public void forget(String job) throws IOException {
        inProcess.forget(job);
        if (inChildren.isPresent()) {
            inChildren.get().forget(job);
        }
    }

    @Override
    public void close() {
        try (inProcess) {
            inChildren.ifPresent(TaskRunner::close);
        }
    }
}
