package io.rondo.dfs.protocol;

import java.util.Set;

/** Tells which requests belong into a client's session. A new kind of request does, unless it is listed here. */
public final class ChangingRequests {
    private static final Set<Class<?>> READS = Set.of(
            NamespaceRequest.Stat.class,
            NamespaceRequest.ListDirectory.class,
            NamespaceRequest.Open.class,
            NamespaceRequest.OpenInode.class,
            NamespaceRequest.IsBeingWritten.class,
            NamespaceRequest.CheckAccess.class,
            NamespaceRequest.Summarize.class,
            NamespaceRequest.ListSnapshots.class,
            NamespaceRequest.ListSkipped.class,
            NamespaceRequest.GetTable.class,
            NamespaceRequest.DescribeRing.class,
            NamespaceRequest.FindLiveChunks.class,
            NamespaceRequest.GetTrashInterval.class,
            NamespaceRequest.GetWriteToken.class,
            NamespaceRequest.GetTokenKeys.class);

    /**
     * These may come any number of times. The next report corrects a late one, and the leader itself checks which
     * writers are idle and which chunks are orphans when a copy arrives.
     */
    private static final Set<Class<?>> REPEATABLE = Set.of(
            NamespaceRequest.NodeReport.class,
            NamespaceRequest.FenceIdleWriters.class,
            NamespaceRequest.DeleteOrphans.class,
            NamespaceRequest.DiscardChunks.class);

    private ChangingRequests() {}

    public static boolean contains(NamespaceRequest request) {
        if (request instanceof NamespaceRequest.AsJob job) {
            return contains(job.submitter());
        }
        if (request instanceof NamespaceRequest.AsUser as) {
            return contains(as.request());
        }
        if (request instanceof NamespaceRequest.SafeMode mode) {
            return mode.to() != NamespaceRequest.Switch.ASK;
        }
        return request != null && !READS.contains(request.getClass()) && !REPEATABLE.contains(request.getClass());
    }
}
