package io.rondo.base.fault;

import java.util.ServiceLoader;

/**
 * Points in the commit, the journals and the chunk storage where tests inject a crash, a pause or a lost reply. Each
 * point lies between two steps that such a fault can separate.
 *
 * <p>Without a {@link FaultHook} on the class path, as in every installation, the hook is a constant null and the JIT
 * compiler removes the call.
 */
public enum FaultPoint {
    // The client
    /** The job file is in the store; the submission has not been sent. */
    CLIENT_SUBMITTING,
    /** The master has acknowledged the submission. */
    CLIENT_SUBMITTED,

    // A task attempt
    /** The worker begins an attempt and has written nothing. */
    ATTEMPT_BEGINS,
    /** The attempt's private files are open and may be incomplete. */
    ATTEMPT_WRITING,
    /** The private files are durable; their manifest is not written. */
    ATTEMPT_SEALED,
    /** The manifest is durable; the master does not know it yet. */
    ATTEMPT_DESCRIBED,

    // A foreign output, on the worker that commits it
    /** The output is reserved; nothing else is done. */
    OUTPUT_RESERVED,
    /** One more file is in the directory that will be published. */
    OUTPUT_GATHERED,
    /** The directory is complete and checked; the vote has not been sent. */
    OUTPUT_READY,
    /** The directory is about to be renamed to the destination. */
    OUTPUT_PUBLISHING,
    /** The directory has been renamed to the destination. */
    OUTPUT_PUBLISHED,
    /** The hidden directories are deleted; the reservation remains. */
    OUTPUT_CLEANING,
    /** The reservation is deleted too; the master does not know it yet. */
    OUTPUT_CLEANED,

    // A sink, in the task process that calls its committer; a step that is done has not been reported
    SINK_RESERVING,
    SINK_RESERVED,
    SINK_PREPARING,
    SINK_PREPARED,
    SINK_PUBLISHING,
    SINK_PUBLISHED,
    SINK_CLEANING,
    /** The outcome is recorded under the job's run id, if it has one; nothing is cleaned. */
    SINK_SETTLED,
    SINK_CLEANED,

    // A run without a cluster, or its recovery
    /** The run holds its place, which is empty. */
    RUN_PLACED,
    /** The record is durable; nothing is reserved. */
    RUN_RECORDED,
    /** All outputs are prepared; the decision is not written. */
    RUN_DECIDING,
    /** The decision is durable; nothing has followed from it. */
    RUN_DECIDED,
    /** All outputs are cleaned; the run's place remains. */
    RUN_ENDING,

    // The outputs in Rondo's store, on the master
    STORE_RESERVING,
    STORE_RESERVED,
    STORE_PREPARING,
    /** One of the outputs has its manifest; others may not. */
    STORE_OUTPUT_PREPARED,
    STORE_PREPARED,
    /** The namespace leader is about to receive the request that decides and publishes. */
    STORE_PUBLISHING,
    /** The namespace leader has answered. */
    STORE_PUBLISHED,
    STORE_FINISHING,
    /** The transaction is over; the job file is still there. */
    STORE_FINISHED,

    // The journal of a leader, on the leader
    /** A term has begun; the state is not recovered. */
    TERM_BEGUN,
    /** The state is recovered; no command has been decided. */
    STATE_RECOVERED,
    /** An entry is about to be sent to ZooKeeper. */
    ENTRY_WRITING,
    /** The entry is durable; the commit loop does not know it yet. */
    ENTRY_WRITTEN,
    /** Like {@link #ENTRY_WRITING}, for an entry that decides a job's commit. */
    DECISION_WRITING,
    DECISION_WRITTEN,

    // A chunk, on a storage node
    /** All bytes of the chunk are in a temporary file. */
    CHUNK_WRITTEN,
    /** The temporary file is synced to disk. */
    CHUNK_FORCED,
    /** The file has its final name. */
    CHUNK_NAMED,
    /** The directory is synced; the chunk has not been acknowledged. */
    CHUNK_STORED;

    private static final FaultHook HOOK = ServiceLoader.load(FaultHook.class, FaultPoint.class.getClassLoader())
            .findFirst()
            .orElse(null);

    /** Calls the fault hook, if there is one. */
    public void reached() {
        if (HOOK != null) {
            HOOK.reached(this);
        }
    }
}
