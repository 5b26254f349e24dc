package io.rondo.dfs.node;

import io.rondo.base.disk.DiskOperations;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.InProcessNetwork;
import io.rondo.base.transfer.InProcessBulkNetwork;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.memory.MemoryService;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.client.RondoFileStore;
import io.rondo.dfs.client.StoreSettings;
import io.rondo.dfs.node.repair.RepairSettings;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A storage node in this process, which is also the namespace leader, and a client of it. */
final class SingleNode implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    final InProcessNetwork rpc = new InProcessNetwork();
    final InProcessBulkNetwork bulk = new InProcessBulkNetwork();
    final Coordination session;
    final StorageNode node;
    final RondoFileStore files;

    SingleNode(Path directory, MemoryService service) {
        this(directory, DiskOperations.REAL, service);
    }

    SingleNode(Path directory, DiskOperations disk, MemoryService service) {
        this(directory, disk, service, 0);
    }

    SingleNode(Path directory, DiskOperations disk, MemoryService service, long reserveBytes) {
        session = service.connect();
        Address bind = new Address(Address.IN_PROCESS, 0);
        RepairSettings repair = new RepairSettings(Duration.ofSeconds(10), 1 << 20, 1 << 20);
        StorageNodeSettings settings = new StorageNodeSettings(
                List.of(directory),
                disk,
                bind,
                bind.host(),
                "rack",
                1,
                1,
                1,
                reserveBytes,
                false,
                TIMEOUT,
                Duration.ZERO,
                repair);
        node = StorageNode.start(settings, rpc, bulk, session);
        files = RondoFileStore.connect(List.of(node.address()), rpc, bulk, new StoreSettings(1, 1, 1 << 20, TIMEOUT));
    }

    NamespaceReply ask(NamespaceRequest request) {
        return new NamespaceClient(List.of(node.address()), rpc, TIMEOUT).call(request);
    }

    @Override
    public void close() {
        files.close();
        node.close();
        session.close();
        bulk.close();
        rpc.close();
    }
}
