package io.rondo.jobmaster.client.protocol;

import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcMethod;
import java.util.List;
import java.util.Set;

/** The jobmaster's RPC methods for what attempts print and log, and for their stacks. */
public final class LogProtocol {
    private LogProtocol() {}

    /** Replies when the pieces are durable. A batch that is sent again is stored once. */
    public static final RpcMethod<LogBatch, WorkerProtocol.Acknowledged> APPEND = new RpcMethod<>(
            "jobmaster/append-logs", LogBatch.class, WorkerProtocol.Acknowledged.class, Set.of(PeerRole.WORKER));

    public static final RpcMethod<ReadLogs, LogPage> READ =
            new RpcMethod<>("jobmaster/read-logs", ReadLogs.class, LogPage.class, ClientProtocol.SHOW.callers());

    /** Asks the workers what a job's running attempts do now. Replies within a few seconds. */
    public static final RpcMethod<ReadStacks, Stacks> READ_STACKS =
            new RpcMethod<>("jobmaster/read-stacks", ReadStacks.class, Stacks.class, READ.callers());

    /** A worker's answer to {@link WorkerProtocol.Work#stacks}. */
    public static final RpcMethod<TaskStack, WorkerProtocol.Acknowledged> SEND_STACK = new RpcMethod<>(
            "jobmaster/send-stack", TaskStack.class, WorkerProtocol.Acknowledged.class, APPEND.callers());

    /** The largest piece, in bytes. A batch or a page ends with the piece that brings it to this size. */
    public static final int PIECE_BYTES = 512 << 10;

    /** Marks the piece with which an attempt ended, without or with a failure. Other pieces have {@code NONE}. */
    public enum LogEnd {
        NONE,
        ENDED,
        FAILED
    }

    /** The next bytes of an attempt's log. They may end within a line or a character. */
    public record LogPiece(AttemptId attempt, byte[] bytes, LogEnd end) {}

    /**
     * @param sender a random number for each run of a worker
     * @param sequence grows with each batch of the sender, from 1
     */
    public record LogBatch(String job, long sender, long sequence, List<LogPiece> pieces) {}

    /**
     * @param attempt the name of an attempt, a task or a stage, as for {@link AttemptId#selector}; empty for all
     * @param from 0, or {@link LogPage#next}
     */
    public record ReadLogs(String job, String attempt, long from) {}

    /**
     * @param pieces in the order in which they were stored; may be empty although there are more
     * @param next where to go on, also under another leader
     * @param more whether further pieces are stored already
     * @param jobOver whether the job has ended, so that no further pieces are expected
     */
    public record LogPage(List<LogPiece> pieces, long next, boolean more, boolean jobOver) {}

    /** @param attempt as in {@link ReadLogs} */
    public record ReadStacks(String job, String attempt) {}

    /**
     * @param stacks of the attempts that have run longest
     * @param omitted the number of further running attempts
     */
    public record Stacks(List<TaskStack> stacks, int omitted) {}
}
