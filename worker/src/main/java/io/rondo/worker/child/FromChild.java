package io.rondo.worker.child;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.TaskStack;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.util.Optional;

/** The messages from a job's process to its worker. */
public sealed interface FromChild
        permits FromChild.InterimReport,
                FromChild.Ended,
                FromChild.Retain,
                FromChild.Release,
                FromChild.Printed,
                FromChild.Vacated,
                FromChild.AskGrant,
                FromChild.Stack,
                FromChild.SharesObjects,
                FromChild.Waiting {
    /** A report of a running attempt. */
    record InterimReport(Report report) implements FromChild {}

    /**
     * The end of an attempt. An attempt that hangs sends it twice: when it has timed out, and when its thread has
     * stopped.
     */
    record Ended(Report report) implements FromChild {}

    /** Hands the file of a map output over to the worker. Sent before the map's end. */
    record Retain(AttemptId map, String file, byte[] index) implements FromChild {}

    /** Revokes {@link Retain}. */
    record Release(AttemptId map) implements FromChild {}

    /** What an attempt has just printed. It is sent at once, since the process may crash. */
    record Printed(AttemptId attempt, byte[] bytes) implements FromChild {}

    /**
     * The answer to {@link ToChild.End}.
     *
     * @param trace what the job has left in the process, for people; empty if another job may begin
     */
    record Vacated(Optional<String> trace) implements FromChild {}

    /** The answer to {@link ToChild.AskStack}. */
    record Stack(TaskStack stack) implements FromChild {}

    /** Asks for the use of a bucket. The worker knows whose job this is, and where the bucket is. */
    record AskGrant(long request, String bucket) implements FromChild {}

    /** The job has shared objects to close, so the process should get {@link ToChild.End} before it is killed. */
    record SharesObjects() implements FromChild {}

    /** An attempt has begun or ceased to wait for its input. */
    record Waiting(AttemptId attempt, boolean waits) implements FromChild {}
}
