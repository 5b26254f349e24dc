/**
 * The storage nodes' copies of the namespace, from which it is restored when ZooKeeper's data is lost.
 *
 * <h2>The leader sends each node a copy of the namespace</h2>
 *
 * <p>The copies are plain files and not chunks, since finding chunks needs ZooKeeper. The leader updates a node's copy
 * after each of the node's reports, and sends only records that are already durable, so ZooKeeper stays the only
 * authority. Each new leader starts the copies afresh. That costs one checkpoint for each node, and saves reconciling
 * an old copy with the new leader's journal.
 */
package io.rondo.dfs.node.copy;
