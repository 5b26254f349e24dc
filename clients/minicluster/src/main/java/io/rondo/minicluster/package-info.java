/**
 * A whole cluster on one machine, for development and tests: {@link io.rondo.minicluster.MiniCluster} runs all daemons
 * in this JVM, {@link io.rondo.minicluster.ProcessCluster} each in its own process.
 */
package io.rondo.minicluster;
