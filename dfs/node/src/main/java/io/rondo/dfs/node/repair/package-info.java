/**
 * Keeps the replicas of chunks complete, correct and on the right nodes. Start with {@link
 * io.rondo.dfs.node.repair.Repairer} and {@link io.rondo.dfs.node.repair.Scrubber}. Deletes no chunk for good: that is
 * for delete orders alone.
 *
 * <h2>A damaged replica does not count, but still serves</h2>
 *
 * <p>A damaged replica leaves the node's digests, so that no other node deletes a good replica because of it, even
 * after a restart. Its file moves to the quarantine, where readers and repairs still get each intact block. No node
 * therefore needs to know whether it has the last copy of a block.
 */
package io.rondo.dfs.node.repair;
