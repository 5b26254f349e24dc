package io.rondo.worker.child;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.security.Bundle;
import io.rondo.engine.data.storage.BucketGrant;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The messages from a worker to a job's process. */
public sealed interface ToChild
        permits ToChild.Begin,
                ToChild.End,
                ToChild.Run,
                ToChild.Cancel,
                ToChild.Renew,
                ToChild.Granted,
                ToChild.AskStack,
                ToChild.Lend {
    /**
     * The first message about a job. The token travels only here, since other users can read the arguments and the environment of a
     * process.
     *
     * @param token proves that the bearer works for this job; empty without secrets
     * @param memoryBytes for all attempts together
     * @param slots the largest number of concurrent attempts
     * @param certificate takes the place of the token on a cluster with certificates
     * @param asksForGrants whether buckets are used only as the worker allows
     * @param shortcuts the host on which the worker listens, by the address that it announces
     * @param mostThreads how many tasks and lent threads may run at once, after earlier processes of the job have run out of memory
     */
    record Begin(
            String job,
            JobSubmission submission,
            String worker,
            List<String> cluster,
            String token,
            String scratch,
            long memoryBytes,
            int slots,
            Store store,
            Optional<Bundle.Text> certificate,
            boolean asksForGrants,
            Map<String, String> shortcuts,
            int mostThreads)
            implements ToChild {}

    /** The process is done with its job, of which no attempt runs. The next message begins another job. */
    record End() implements ToChild {}

    /** How to write to the store. */
    record Store(int replication, int writeQuorum, long chunkSize, long timeoutMillis) {}

    record Run(Assignment assignment) implements ToChild {}

    record Cancel(AttemptId attempt) implements ToChild {}

    record AskStack(AttemptId attempt) implements ToChild {}

    /** The idle cores that an attempt may use from now on. */
    record Lend(AttemptId attempt, int cores) implements ToChild {}

    /** Replaces the certificate that came with {@link Begin}. */
    record Renew(Bundle.Text certificate) implements ToChild {}

    /** The answer to {@link FromChild.AskGrant}: one of the two. */
    record Granted(long request, Optional<BucketGrant> grant, Optional<Refusal> refusal) implements ToChild {}

    record Refusal(ErrorKind kind, String code, String message) {}
}
