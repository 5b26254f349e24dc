package io.rondo.jobmaster.server.core;

import java.util.Set;

/** Work that the core asks for. Every effect may run twice, also under a later leader. */
public sealed interface JobEffect {
    /** Wakes long polls for news of these jobs, and for work for these workers. */
    record Wake(Set<String> jobs, Set<String> workers) implements JobEffect {}

    record Advance(String job) implements JobEffect {}

    /**
     * Work on Rondo's store or on the decision's cell. The effects of one job run in the order in which they are
     * requested. Each has only its job, since two are compared by that and by their class.
     */
    sealed interface OnStore extends JobEffect {
        String job();
    }

    record ReadSplits(String job) implements OnStore {}

    record ReserveInStore(String job) implements OnStore {}

    record PrepareInStore(String job) implements OnStore {}

    /** Publish the outputs in Rondo's store and decide, in one transaction. */
    record PublishInStore(String job) implements OnStore {}

    record FinishInStore(String job) implements OnStore {}

    /** Delete the decision cell of a job that is forgotten though it is not in the history. */
    record ForgetDecision(String job) implements OnStore {}

    /** Write a finished job to the history, and delete its decision cell. */
    record WriteHistory(String job) implements OnStore {}

    /** Remove the data in Rondo's store of a job that was set aside, and its decision cell. */
    record RemoveSetAside(String job) implements OnStore {}

    /** Read the decision cell. */
    record ReadDecision(String job) implements OnStore {}

    /** Propose COMMIT to the holder of external decisions. */
    record ProposeCommit(String job) implements OnStore {}

    /** Propose ABORT to the holder of external decisions. */
    record ProposeAbort(String job) implements OnStore {}
}
