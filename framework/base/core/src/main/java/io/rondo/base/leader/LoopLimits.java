package io.rondo.base.leader;

import java.time.Duration;

/**
 * Limits of a {@link GroupCommitLoop}.
 *
 * @param snapshotAfter number of batches in the tail at which a snapshot is taken
 * @param full number of batches in the tail at which commands that write are refused with RETRYABLE {@code
 *     journal-full}; reached only if snapshots keep failing
 * @param stall how long one piece of work may take before the loop counts as hung
 * @param sessionIdle after how long without a change a client's session expires
 * @param sessionBytes the memory for all sessions; beyond it, those that have been idle for longest expire
 * @param minOverlapping the fewest changes that are appended while earlier ones are in flight
 */
public record LoopLimits(
        int snapshotAfter, int full, Duration stall, Duration sessionIdle, long sessionBytes, int minOverlapping) {
    /**
     * {@code full} is below the 2,000 children that a node of ZooKeeper may have, with room for decisions in
     * progress. Rare snapshots are cheaper, as each one writes the whole state.
     */
    public static final LoopLimits DEFAULTS = new LoopLimits(1_000, 1_900, Duration.ofSeconds(15));

    /** Sessions outlast the retries of a call, and some 40,000 of them fit. */
    public LoopLimits(int snapshotAfter, int full, Duration stall) {
        this(snapshotAfter, full, stall, Duration.ofMinutes(10), 16 << 20);
    }

    /** An append costs about as much processor time as two changes do. */
    public LoopLimits(int snapshotAfter, int full, Duration stall, Duration sessionIdle, long sessionBytes) {
        this(snapshotAfter, full, stall, sessionIdle, sessionBytes, 4);
    }

    public LoopLimits {
        if (snapshotAfter < 1 || full <= snapshotAfter || stall.isNegative() || stall.isZero()) {
            throw new IllegalArgumentException(
                    "bad limits: snapshot after " + snapshotAfter + ", full at " + full + ", stall " + stall);
        }
    }

    /** For simulations, whose few clients would seldom make appends overlap. */
    public LoopLimits overlappingEagerly() {
        return new LoopLimits(snapshotAfter, full, stall, sessionIdle, sessionBytes, 1);
    }
}
