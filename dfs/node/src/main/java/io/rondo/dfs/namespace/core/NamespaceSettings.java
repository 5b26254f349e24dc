package io.rondo.dfs.namespace.core;

/**
 * Settings of the namespace leader.
 *
 * @param replication replicas of each chunk, if there are enough nodes
 * @param deadAfterMillis after how long without a report a storage node is lost and its chunks are replicated again
 * @param superuser the user with all permissions; empty if only the group of administrators has them
 * @param trashMillis how long deleted files stay in the users' trash; 0 if there is no trash
 * @param awaitNodes whether to refuse requests until a storage node has reported its cluster
 * @param cachedReplies how many replies are kept for clients without sessions
 * @param endedTransactions how many transactions are known to be over, so that their late reservations are refused
 */
public record NamespaceSettings(
        int replication,
        long deadAfterMillis,
        String superuser,
        long trashMillis,
        boolean awaitNodes,
        int cachedReplies,
        int endedTransactions) {
    private static final int ENDED_TRANSACTIONS = 10_000;

    public NamespaceSettings(
            int replication,
            long deadAfterMillis,
            String superuser,
            long trashMillis,
            boolean awaitNodes,
            int cachedReplies) {
        this(replication, deadAfterMillis, superuser, trashMillis, awaitNodes, cachedReplies, ENDED_TRANSACTIONS);
    }

    public NamespaceSettings(
            int replication, long deadAfterMillis, String superuser, long trashMillis, boolean awaitNodes) {
        this(replication, deadAfterMillis, superuser, trashMillis, awaitNodes, RetryCache.MAX);
    }

    /** Only the engine is superuser, and there is no trash. */
    public NamespaceSettings(int replication, long deadAfterMillis) {
        this(replication, deadAfterMillis, "rondo");
    }

    /** Without trash. */
    public NamespaceSettings(int replication, long deadAfterMillis, String superuser) {
        this(replication, deadAfterMillis, superuser, 0, false);
    }

    /** A copy that keeps at most this many replies, and this many ended transactions. */
    public NamespaceSettings remembering(int most) {
        return new NamespaceSettings(
                replication,
                deadAfterMillis,
                superuser,
                trashMillis,
                awaitNodes,
                Math.min(cachedReplies, most),
                Math.min(endedTransactions, most));
    }
}
