/**
 * A whole cluster on one machine, for development and tests: {@link io.rondo.minicluster.MiniCluster} runs all daemons
 * in this JVM, {@link io.rondo.minicluster.ProcessCluster} each in its own process.
 *
 * <h2>An embedded run has no ZooKeeper</h2>
 *
 * <p>An embedded run has one master and one storage node, and both end with the process. An election or a durable
 * journal would protect nothing. The two daemons therefore use the in-memory coordination, which passes the same tests
 * as ZooKeeper's, and only outputs and run records are synced to disk. The run starts sooner, opens no port, and has no
 * ZooKeeper session that a long pause could end.
 *
 * <p>The storage node starts only when it is first needed: for a {@code rondo:} path, for the history, for a large
 * snapshot of the master, or for job files and manifests that outgrow their megabyte of memory. If tasks run in JVMs of
 * their own, the node starts at once.
 */
package io.rondo.minicluster;
