package io.rondo.dfs.node.orders;

import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.ChunkId;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The transactions that ended by an order since the start of this node. Their chunks are refused: a replica that
 * arrives after the others were deleted would stay until the next sweep, and repair would copy it to other nodes. Live
 * chunks of a published output can still be repaired, as that does not go through here.
 */
public final class EndedTransactions {
    private static final int MAX = 10_000;

    private final Set<String> writerIds = new LinkedHashSet<>();
    private final int maxSize;

    public EndedTransactions() {
        this(MAX);
    }

    /** @param most lowers the number that are remembered */
    public EndedTransactions(int most) {
        this.maxSize = Math.min(MAX, most);
    }

    synchronized void add(String writerId) {
        writerIds.add(writerId);
        if (writerIds.size() > maxSize) {
            writerIds.remove(writerIds.iterator().next());
        }
    }

    /**
     * Refuses a chunk of such a transaction with USER {@code transaction-over}. Must be called while no other chunk
     * becomes visible.
     */
    public synchronized void admit(ChunkId chunk) {
        if (writerIds.contains(chunk.writerId())) {
            throw RondoException.user(
                    "transaction-over", "The chunk " + chunk + " arrived after the end of its transaction.");
        }
    }
}
