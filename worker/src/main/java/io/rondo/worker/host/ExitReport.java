package io.rondo.worker.host;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.worker.child.TaskProcessMain;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Turns the end of a job's process into reports for the attempts that ran in it.
 *
 * @param stopped whether the worker killed it
 * @param cause the failure that made the process end, or null if unknown
 * @param log the last lines that the process printed
 */
record ExitReport(int code, boolean stopped, Report.Failed cause, TaskJvm jvm, String log) {
    /** A process that is ended by signal n exits with this number plus n. */
    private static final int SIGNAL = 128;

    private static final int KILLED = SIGNAL + 9;
    private static final Set<String> FATAL_CODES =
            Set.of(ErrorCode.OUT_OF_MEMORY.text(), ErrorCode.TASK_PROCESS_EXITED.text());

    private static final Pattern NOT_STARTED =
            Pattern.compile("Could not create the Java Virtual Machine|Error occurred during initialization of");

    static boolean hangs(Report.Failed failed) {
        return failed.code().equals(ErrorCode.TASK_TIMEOUT.text());
    }

    static boolean isOfMemory(Report.Failed failed) {
        return failed.code().equals(ErrorCode.OUT_OF_MEMORY.text());
    }

    /** Whether the process ends after such a failure. */
    static boolean endsProcess(Report.Failed failed) {
        return FATAL_CODES.contains(failed.code());
    }

    static Report.Failed cancelled(AttemptId id) {
        return new Report.Failed(id, ErrorKind.RETRYABLE, "cancelled", "The attempt was cancelled.", "", "");
    }

    Report.Failed of(AttemptId id) {
        if (cause != null) {
            return failed(
                    id,
                    ErrorKind.RETRYABLE,
                    "task-process-lost",
                    "The task's process was ended by another task of its job, " + cause.attempt() + ": "
                            + cause.message());
        }
        if (code == TaskProcessMain.OUT_OF_MEMORY) {
            return failed(
                    id,
                    ErrorKind.RESOURCE,
                    ErrorCode.OUT_OF_MEMORY.text(),
                    "The task's process ran out of memory: its heap of " + (jvm.heapBytes() >> 20)
                            + " MiB is full. If the job's code keeps records, let it keep fewer; else give each task more with"
                            + " rondo.task-memory.");
        }
        if (stopped) {
            return failed(
                    id,
                    ErrorKind.RETRYABLE,
                    "task-process-lost",
                    "The task's process was stopped, because another task in it did not stop when it was told to,"
                            + " or because a fresh process needed its memory.");
        }
        if (code > SIGNAL) {
            return failed(id, ErrorKind.RESOURCE, "task-process-killed", killed());
        }
        if (jvm.hasOwnOptions() && NOT_STARTED.matcher(log).find()) {
            return failed(
                    id,
                    ErrorKind.USER,
                    "bad-setting",
                    "The task's JVM did not start with the job's options. Correct rondo.task-java-options; the log has the JVM's reason.");
        }
        return failed(
                id,
                ErrorKind.USER,
                ErrorCode.TASK_PROCESS_EXITED.text(),
                "The task's process exited with code " + code
                        + ". Did the job's code call System.exit or Runtime.halt? It must throw an exception instead.");
    }

    private String killed() {
        String what = "The task's process was ended by signal " + (code - SIGNAL);
        return code == KILLED
                ? what + ", perhaps by the operating system for want of memory: see its log, or give a smaller"
                        + " rondo.task-memory or rondo.task-heap."
                : what + "; native code the job uses may have crashed. The end of its log may say more.";
    }

    private Report.Failed failed(AttemptId id, ErrorKind kind, String errorCode, String message) {
        return new Report.Failed(id, kind, errorCode, message, "", log);
    }
}
