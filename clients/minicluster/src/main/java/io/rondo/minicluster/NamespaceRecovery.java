package io.rondo.minicluster;

import io.rondo.base.config.SettingKey;
import io.rondo.base.log.ProcessLog;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.coordination.ClusterDescription;
import io.rondo.coordination.Coordination;
import io.rondo.dfs.namespace.NamespaceImport;
import io.rondo.dfs.namespace.NamespaceRestore;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Brings back a minicluster's namespace at its start, from an export or from the storage nodes' copies. */
final class NamespaceRecovery {
    private static final Logger NOTICES = LoggerFactory.getLogger(ProcessLog.NOTICES);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private NamespaceRecovery() {}

    /** @param nodes the addresses of all storage nodes, which have been started */
    static void run(
            MiniClusterSettings shape,
            List<Address> nodes,
            Coordination coordination,
            RpcNetwork rpc,
            BulkNetwork bulk) {
        int quorum = shape.settings().number(SettingKey.WRITE_QUORUM);
        if (shape.export().isPresent()) {
            new NamespaceImport(coordination, rpc, bulk, quorum, TIMEOUT)
                    .run(new NamespaceImport.Options(shape.export().get(), Set.of(), false, true));
            return;
        }
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!ClusterDescription.servers(coordination).containsAll(nodes) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        // Every directory's node runs, so any other node is gone for good.
        NOTICES.warn(
                "{}",
                new NamespaceRestore(coordination, rpc, bulk, quorum, Duration.ZERO)
                        .run(node -> true, false)
                        .describe());
    }
}
