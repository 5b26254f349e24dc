package io.rondo.minicluster;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Waits until all storage nodes of a new cluster have reported to the namespace leader. Files that are written earlier
 * have only as many replicas as nodes have reported.
 */
final class StorageReadiness {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(5);

    private StorageReadiness() {}

    static void await(NamespaceClient namespace, List<Address> nodes) {
        Set<String> missing = new TreeSet<>();
        nodes.forEach(node -> missing.add(node.toString()));
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            NamespaceReply.Table table = (NamespaceReply.Table) namespace.call(new NamespaceRequest.GetTable(-1));
            table.table().ifPresent(known -> known.nodes().forEach(node -> missing.remove(node.rpc())));
            if (missing.isEmpty()) {
                return;
            }
            if (System.nanoTime() > deadline) {
                throw RondoException.retryable(
                        "nodes-missing",
                        "The storage nodes at " + missing + " have not joined the cluster in " + TIMEOUT.toSeconds()
                                + " s. If ZooKeeper's data was lost, start with --restore.");
            }
            LockSupport.parkNanos(PAUSE);
        }
    }
}
