/** The storage nodes' copies of the namespace, from which it is restored when ZooKeeper's data is lost. */
package io.rondo.dfs.node.copy;
