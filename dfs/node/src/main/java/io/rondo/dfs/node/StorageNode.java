package io.rondo.dfs.node;

import io.rondo.base.disk.DiskOperations;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.metrics.DiskSpace;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.RpcServer;
import io.rondo.base.rpc.RpcServices;
import io.rondo.base.security.AccessControl;
import io.rondo.base.time.Clock;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.base.transfer.BulkServer;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.coordination.ClusterDescription;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.Membership;
import io.rondo.dfs.chunk.ChunkClient;
import io.rondo.dfs.chunk.ChunkSnapshotStore;
import io.rondo.dfs.client.ClusterProtocol;
import io.rondo.dfs.client.ClusterProtocol.ClusterView;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.client.RondoFileStore;
import io.rondo.dfs.client.StoreCheck;
import io.rondo.dfs.client.StoreSettings;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.namespace.BootstrapSlotTables;
import io.rondo.dfs.namespace.ChunkTokenKeys;
import io.rondo.dfs.namespace.LostChunkAudit;
import io.rondo.dfs.namespace.NamespaceServer;
import io.rondo.dfs.namespace.core.NamespaceSettings;
import io.rondo.dfs.node.chunks.ChunkStore;
import io.rondo.dfs.node.copy.NamespaceCopy;
import io.rondo.dfs.node.orders.DeleteOrderExecutor;
import io.rondo.dfs.node.orders.EndedTransactions;
import io.rondo.dfs.node.orders.NodeChunks;
import io.rondo.dfs.node.orders.OrderCheckpoint;
import io.rondo.dfs.node.repair.DirectoryScanner;
import io.rondo.dfs.node.repair.PeerNodes;
import io.rondo.dfs.node.repair.Repairer;
import io.rondo.dfs.node.repair.Scrubber;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.StorageProtocol;
import io.rondo.dfs.protocol.UserIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** A storage node: stores chunks, reports to the namespace leader, and stands for election as namespace leader. */
public final class StorageNode implements AutoCloseable {
    private static final int MAX_BLOCKING_CALLS = 8;

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    /** Shorter than the time for which a reader waits for a node. */
    private static final Duration KEY_TIMEOUT = Duration.ofSeconds(2);

    /** A recovering leader does not know the store's replication, and its own setting may be too low. */
    private static final int RECOVERY_REPLICAS = 3;

    private final Closer parts;
    private final Executor zooKeeperCalls = new DaemonThreads("node-describe").atMost(MAX_BLOCKING_CALLS);
    private final Executor diskCalls = new DaemonThreads("node-admin").atMost(MAX_BLOCKING_CALLS);
    private final List<Monitored> monitored = new ArrayList<>();
    private final String id;
    private final Address address;
    private final CompletableFuture<RondoException> ended = new CompletableFuture<>();
    private volatile Repairer repairer;
    private volatile NodeReporter reporter;

    private StorageNode(
            StorageNodeSettings settings,
            RpcNetwork rpc,
            BulkNetwork bulk,
            Coordination coordination,
            Closer parts,
            AccessControl access,
            int dataPort,
            Clock clock) {
        this.parts = parts;
        DiskOperations disk = settings.disk();
        id = NodeIdentity.of(settings.data(), disk);
        ChunkStore store = ChunkStore.open(settings.data(), settings.diskReserve(), disk, settings.sync());
        OrderCheckpoint checkpoint = new OrderCheckpoint(settings.data(), disk, store::healthyDirectories);
        SlotTableFence fence = new SlotTableFence(store);
        Scrubber scrubber = parts.add(new Scrubber(
                store, store::healthyDirectories, disk, clock, settings.repair().scrubRate(), this::repair));
        DirectoryScanner scanner = parts.add(new DirectoryScanner(store, clock, this::repair));
        NamespaceCopy copy =
                parts.add(new NamespaceCopy(settings.data(), store::healthyDirectories, disk, settings.sync()));
        DuplicateCheck duplicates = new DuplicateCheck(id, settings.data(), rpc);
        EndedTransactions endedTransactions = new EndedTransactions(settings.remembered());
        ChunkService chunkService = new ChunkService(
                store,
                (chunk, ownersVersion) -> {
                    fence.admit(ownersVersion);
                    endedTransactions.admit(chunk);
                },
                chunk -> {
                    scrubber.suspect(chunk);
                    repair();
                });
        ChunkTraffic traffic = new ChunkTraffic(chunkService);
        ChunkTokenKeys tokenKeys = new ChunkTokenKeys(Clock.SYSTEM);
        NamespaceClient keySource = new NamespaceClient(
                () -> ClusterDescription.servers(coordination), rpc, KEY_TIMEOUT, UserIdentity.ofProcess());
        BulkServer bulkServer = parts.add(bulk.serve(
                new Address(settings.bind().host(), dataPort),
                new ChunkAccess(
                        traffic,
                        store::has,
                        access,
                        tokenKeys,
                        () -> ((NamespaceReply.TokenKeys) keySource.call(new NamespaceRequest.GetTokenKeys()))
                                .keys())));
        Runnable scrub = () -> {
            scanner.scanNow();
            scrubber.scrubAll();
            diskCalls.execute(copy::verify);
        };
        StorageService service = new StorageService(store, fence, checkpoint, scrub, this::sweep);
        NamespaceServer namespace = new NamespaceServer(
                coordination,
                new NamespaceSettings(
                                settings.replication(),
                                settings.deadAfter().toMillis(),
                                access.certificates().isPresent() ? "" : System.getProperty("user.name"),
                                settings.trash().toMillis(),
                                true)
                        .remembering(settings.remembered()),
                rpc);
        RpcServices services = new PeerService(duplicates.self(), store, checkpoint, copy)
                .bind(namespace.bind(access, tokenKeys))
                .on(
                        ClusterProtocol.DESCRIBE,
                        (request, caller) -> CompletableFuture.supplyAsync(
                                () -> ClusterDescription.of(coordination, ClusterView::new), zooKeeperCalls))
                .on(
                        ClusterProtocol.UPGRADE,
                        (upgrade, caller) -> access.asAdministrator(
                                caller,
                                "Upgrade",
                                List.of(),
                                () -> CompletableFuture.supplyAsync(
                                        () -> upgrade(coordination, upgrade), zooKeeperCalls)))
                .on(
                        StorageProtocol.CALL,
                        (request, caller) -> access.asAdministrator(
                                caller,
                                request.getClass().getSimpleName(),
                                List.of(id),
                                () -> CompletableFuture.supplyAsync(() -> service.answer(request), diskCalls)));
        RpcServer server = parts.add(rpc.serve(settings.bind(), services));
        address = server.address();
        Membership.Member member = new Membership.Member(
                id,
                Membership.Member.STORAGE,
                address.toString(),
                bulkServer.address().toString(),
                settings.host(),
                settings.rack(),
                settings.weight(),
                FeatureLevels.SUPPORTED.announced());
        duplicates.requireFirst(coordination.membership());
        parts.add(coordination.membership().announce(member));
        NamespaceClient calls = new NamespaceClient(List.of(address), rpc, TIMEOUT);
        ChunkClient chunks = parts.add(RondoFileStore.chunks(calls, bulk, settings.writeQuorum()));
        parts.add(namespace);
        // While a namespace leader recovers, there is none to ask for the slot table.
        ChunkClient members =
                parts.add(new ChunkClient(BootstrapSlotTables.of(coordination), bulk, settings.writeQuorum()));
        ChunkClient recovering = parts.add(new ChunkClient(
                BootstrapSlotTables.planned(coordination, Math.max(RECOVERY_REPLICAS, settings.replication())),
                bulk,
                settings.writeQuorum()));
        ChunkClient leading = parts.add(new ChunkClient(
                BootstrapSlotTables.located(RondoFileStore.tables(calls), coordination), bulk, settings.writeQuorum()));
        namespace.campaign(
                address.toString(),
                new ChunkSnapshotStore(
                        () -> namespace.leads() ? leading : recovering, members, RondoFileStore.snapshotDeleter(calls)),
                chunks::readAll,
                clock);
        namespace.firstTerm().thenRun(calls::retryNow);
        DeleteOrderExecutor orders = new DeleteOrderExecutor(checkpoint, store, endedTransactions, calls, chunks);
        NodeChunks stored = new NodeChunks(store, checkpoint, orders);
        repairer = parts.add(new Repairer(
                id, settings.replication(), stored, fence::table, new PeerNodes(rpc, bulk), settings.repair(), clock));
        reporter = parts.add(new NodeReporter(
                member,
                settings,
                stored,
                copy,
                calls,
                new SlotTableRefresher(RondoFileStore.tables(calls), fence),
                repairer,
                scanner,
                duplicates,
                this::end));
        TrashEmptier trash = parts.add(new TrashEmptier(
                calls::call,
                () -> ClusterDescription.of(coordination, ClusterView::new)
                        .namespaceLeader()
                        .equals(address.toString()),
                clock,
                settings.trash()));
        monitored.addAll(List.of(traffic, repairer, new NodeMetrics(store, reporter.leader(), copy)));
        monitored.addAll(namespace.monitored());
        settings.data().forEach(directory -> monitored.add(new DiskSpace(directory, settings.diskReserve())));
        reporter.start(clock);
        trash.start();
        scrubber.start();
        if (!settings.isScratch()) {
            scanner.start();
            parts.add(new LostChunkAudit(namespace, () -> checkFiles(calls, rpc, bulk), clock))
                    .start();
        }
    }

    private StoreCheck.Result checkFiles(NamespaceClient calls, RpcNetwork rpc, BulkNetwork bulk) {
        StoreSettings forReads = new StoreSettings(1, 1, ChunkRef.MAX_LENGTH, TIMEOUT);
        try (RondoFileStore files = RondoFileStore.connect(List.of(address), rpc, bulk, forReads)) {
            return StoreCheck.ofLostChunks(calls, files, rpc);
        }
    }

    /** Returns the cluster's feature level, after raising it if the request says so. */
    private static ClusterProtocol.Level upgrade(Coordination coordination, ClusterProtocol.Upgrade upgrade) {
        int newest = FeatureLevels.SUPPORTED.newest();
        if (upgrade.finalise()) {
            coordination.finalise(newest);
        }
        return new ClusterProtocol.Level(coordination.level(), newest);
    }

    private long sweep(Duration held) {
        NodeReporter current = reporter;
        if (current == null) {
            throw RondoException.retryable("starting", "The node is starting.");
        }
        return current.sweep(held).join();
    }

    /** Closes a node that cannot go on. Uses another thread, as closing waits for the caller's. */
    private void end(RondoException reason) {
        new DaemonThreads("node-end")
                .newThread(() -> {
                    close();
                    ended.complete(reason);
                })
                .start();
    }

    /** Completes when the namespace leader has accepted this node. */
    public CompletableFuture<Void> joined() {
        return reporter.joined();
    }

    /** Completes with the reason when the node has stopped itself: all its volumes have failed, or it is a duplicate. */
    public CompletableFuture<RondoException> ended() {
        return ended;
    }

    /** Starts a repair, after a reader or the scrubber found damage. */
    private void repair() {
        Repairer current = repairer;
        if (current != null) {
            current.wake();
        }
    }

    /** Starts a node on its data directories, which contain its id; see {@link NodeIdentity}. */
    public static StorageNode start(
            StorageNodeSettings settings, RpcNetwork rpc, BulkNetwork bulk, Coordination coordination) {
        return start(settings, rpc, bulk, coordination, AccessControl.NONE, 0, Clock.SYSTEM);
    }

    /**
     * @param dataPort for bulk transfer; 0 for a free one
     * @param clock times reports, repairs, scrubbing and the trash, and the silence of other nodes while this one leads
     */
    public static StorageNode start(
            StorageNodeSettings settings,
            RpcNetwork rpc,
            BulkNetwork bulk,
            Coordination coordination,
            AccessControl access,
            int dataPort,
            Clock clock) {
        Closer parts = NodeDirectories.take(settings.data());
        try {
            return new StorageNode(settings, rpc, bulk, coordination, parts, access, dataPort, clock);
        } catch (RuntimeException e) {
            parts.close();
            throw e;
        }
    }

    public Address address() {
        return address;
    }

    public String id() {
        return id;
    }

    /** The parts that tell its metrics and health. */
    public List<Monitored> monitored() {
        return List.copyOf(monitored);
    }

    @Override
    public void close() {
        parts.close();
    }
}
