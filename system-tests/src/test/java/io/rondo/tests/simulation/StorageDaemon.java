package io.rondo.tests.simulation;

import static io.rondo.tests.simulation.SimulatedFailures.watched;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.RequestStamp;
import io.rondo.base.time.Clock;
import io.rondo.base.transfer.BulkSink;
import io.rondo.base.wire.Wire;
import io.rondo.coordination.Role;
import io.rondo.dfs.chunk.ChunkClient;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.client.RondoFileStore;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.namespace.core.NamespaceCommand;
import io.rondo.dfs.namespace.core.NamespaceCore;
import io.rondo.dfs.namespace.core.NamespaceEffect;
import io.rondo.dfs.namespace.core.NamespaceRecord;
import io.rondo.dfs.namespace.core.NamespaceSearch;
import io.rondo.dfs.node.chunks.ChunkStore;
import io.rondo.dfs.node.orders.DeleteOrderExecutor;
import io.rondo.dfs.node.orders.EndedTransactions;
import io.rondo.dfs.node.orders.NodeChunks;
import io.rondo.dfs.node.orders.OrderCheckpoint;
import io.rondo.dfs.node.repair.PeerNodes;
import io.rondo.dfs.node.repair.RepairSettings;
import io.rondo.dfs.node.repair.Repairer;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.placement.SlotTable;
import io.rondo.dfs.protocol.ChunkRequest;
import io.rondo.dfs.protocol.Manifest;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.SlotDigest;
import io.rondo.dfs.protocol.StorageReply;
import io.rondo.dfs.protocol.StorageRequest;
import io.rondo.testing.disk.DiskFaults;
import io.rondo.testing.disk.FaultyDisk;
import io.rondo.testing.disk.MemoryDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * A storage node, which is also a candidate for namespace leader. Chunk store, order checkpoint, execution of delete
 * orders, repair and the namespace leader's core are the product's classes, on a disk in memory that loses unforced
 * data. Reports of {@code NodeReporter}, admission of {@code SlotTableFence} and replies of {@code StorageService} are
 * modelled, since the real classes use threads.
 */
final class StorageDaemon extends SimulatedDaemon {
    private static final Path ROOT = Path.of("/disk");
    private static final int REPORT_MILLIS = 1_000;
    private static final int CALL_MILLIS = 3_000;
    private static final Wire<ChunkRequest.Stored> STORED = Wire.of(ChunkRequest.Stored.class);

    private final DiskFaults diskFaults = new DiskFaults();
    private MemoryDisk disk = new MemoryDisk();
    /** Number of changes of the disk until the power fails; negative for never. */
    private int changesLeft = -1;

    private boolean powerGoes;
    private ChunkStore store;
    private OrderCheckpoint book;
    private EndedTransactions ended;
    private DeleteOrderExecutor orders;
    private Repairer repairer;
    private DirectCalls direct;
    private SimulatedLeaderClient<StorageDaemon> namespace;
    private Leadership<NamespaceCommand, NamespaceRecord, NamespaceEffect> leadership;
    private SlotTable table = SlotTable.EMPTY;
    private boolean disturbed;

    /** Ends a process in the middle of its work. */
    private static final class PowerLoss extends Error {
        private static final long serialVersionUID = 1L;

        private final transient StorageDaemon node;

        PowerLoss(StorageDaemon node) {
            this.node = node;
        }
    }

    StorageDaemon(SimulatedCluster world, String name) {
        super(world, name);
    }

    Address address() {
        return new Address(Address.IN_PROCESS, 1 + host());
    }

    private NodeInfo info() {
        return new NodeInfo(
                name, address().toString(), address().toString(), name, "rack", store.takesChunks() ? 1 : 0);
    }

    ChunkStore store() {
        return store;
    }

    @Override
    void begin() {
        table = SlotTable.EMPTY;
        powerGoes = false;
        changesLeft = -1;
        disk.observe(this::changed);
        FaultyDisk faulty = new FaultyDisk(disk, diskFaults);
        try {
            store = ChunkStore.open(List.of(ROOT), 0, faulty, !world.plants(PlantedMistake.NOTHING_IS_FORCED));
            book = new OrderCheckpoint(List.of(ROOT), faulty, store::healthyDirectories);
        } catch (RondoException e) { // it cannot start with a broken disk
            super.crash();
            return;
        }
        direct = new DirectCalls(this);
        NamespaceClient calls = new NamespaceClient(
                world.nodes.stream().map(StorageDaemon::address).toList(), direct, Duration.ZERO);
        ChunkClient chunks = RondoFileStore.chunks(calls, direct.bulk(), StoreClient.QUORUM);
        ended = new EndedTransactions();
        orders = new DeleteOrderExecutor(book, store, ended, calls, chunks);
        repairer = new Repairer(
                name,
                world.namespaceSettings.replication(),
                new NodeChunks(store, book, orders),
                () -> table,
                new PeerNodes(direct, direct.bulk()),
                new RepairSettings(Duration.ofMinutes(1), 0, 0),
                Clock.SYSTEM);
        namespace = new SimulatedLeaderClient<>(this, world.nodes);
        leadership = new Leadership<>(
                this,
                new SimulatedSession(this),
                Role.NAMESPACE,
                term -> new NamespaceCore(term.epoch(), term.journal().level(), world.namespaceSettings),
                Wire.of(NamespaceRecord.class),
                (term, effect) -> {
                    throw SimulationInvariants.violated("no sealed directory is changed here: " + effect, null);
                });
        between(1, REPORT_MILLIS, this::report);
    }

    private void changed() {
        if (changesLeft >= 0 && changesLeft-- == 0) {
            throw new PowerLoss(this);
        }
    }

    @Override
    void ended() {
        disk.observe(() -> {});
        if (powerGoes) {
            disk = disk.crash(simulation::below).disk();
        }
        diskFaults.calls(); // clears the recorded calls
    }

    /** The machine loses power, and unforced data may be lost. (A killed process loses no data.) */
    void losePower() {
        powerGoes = true;
        crash();
    }

    /** Lets the power fail during one of the next changes. */
    void losePowerAfter(int changes) {
        changesLeft = changes;
    }

    /** Cancels a planned power failure. */
    void keepPower() {
        changesLeft = -1;
    }

    /** Work on the disk that a power failure may interrupt. */
    private interface DiskWork<T> {
        T run() throws IOException;
    }

    private <T> CompletableFuture<T> onDisk(DiskWork<T> work) {
        try {
            return CompletableFuture.completedFuture(work.run());
        } catch (RondoException e) {
            return CompletableFuture.failedFuture(e);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(RondoException.retryable("volume-failed", name + ": " + e));
        } catch (RuntimeException e) {
            throw SimulationInvariants.violated(name + " failed", e);
        } catch (PowerLoss e) {
            e.node.losePower();
            return CompletableFuture.failedFuture(RondoException.retryable(ErrorCode.UNREACHABLE, e.node.name));
        }
    }

    DiskFaults diskFaults() {
        return diskFaults;
    }

    /** Flips a bit of one of the chunks here. */
    void damageAChunk() {
        try {
            List<ChunkId> chunks = store == null ? List.of() : store.list(writerId -> true);
            if (up() && !chunks.isEmpty()) {
                Path file = store.pathOf(chunks.get(simulation.below(chunks.size())));
                byte[] bytes = disk.readAll(file);
                bytes[simulation.below(bytes.length)] ^= (byte) (1 << simulation.below(8));
                disk.overwrite(file, bytes);
            }
        } catch (IOException | RondoException e) {
            return; // the disk is already broken
        }
    }

    /** All chunks on this node; empty if the disk cannot be read. */
    Set<ChunkId> held() {
        try {
            return isGone() ? new HashSet<>() : new HashSet<>(store.list(writerId -> true));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Names of damaged chunks that were set aside. They are kept but count as missing. */
    private Set<Path> putAside() throws IOException {
        Set<Path> names = new HashSet<>();
        for (Path file : disk.list(ROOT.resolve("quarantine"))) {
            names.add(file.getFileName());
        }
        return names;
    }

    boolean leads() {
        return running() && leadership.leads();
    }

    // Requests from other daemons

    CompletableFuture<NamespaceReply> ask(NamespaceRequest request) {
        return ask(request, null);
    }

    CompletableFuture<NamespaceReply> ask(NamespaceRequest request, RequestStamp stamp) {
        return leadership
                .submit(new NamespaceCommand.ClientRequest(request), stamp)
                .thenCompose(this::finish)
                .thenApply(NamespaceReply.class::cast);
    }

    /** Answers at once if no record has to become durable before. */
    CompletableFuture<Object> askNow(NamespaceRequest request) {
        return leadership.submitNow(new NamespaceCommand.ClientRequest(request)).thenCompose(this::finish);
    }

    private CompletableFuture<Object> finish(Object reply) {
        if (reply instanceof NamespaceSearch search) {
            Object found = search.run();
            return found instanceof NamespaceCommand command
                    ? leadership.submitNow(command)
                    : CompletableFuture.completedFuture(found);
        }
        return CompletableFuture.completedFuture(reply);
    }

    private void admit(ChunkId chunk, long version) {
        ended.admit(chunk);
        if (version < table.ownersVersion()) {
            throw RondoException.retryable(ErrorCode.LAYOUT_CHANGED, version + " is before " + table.ownersVersion());
        }
    }

    CompletableFuture<ChunkRequest.Stored> put(ChunkRequest.Put put, byte[] bytes) {
        return onDisk(() -> {
            admit(put.id(), put.ownersVersion());
            BulkSink sink = store.put(put.id(), () -> admit(put.id(), put.ownersVersion()));
            boolean done = false;
            try {
                sink.accept(ByteBuffer.wrap(bytes));
                byte[] stored = sink.finish();
                done = true;
                return STORED.decode(stored);
            } catch (PowerLoss e) {
                done = true; // no cleanup is possible after a power failure
                throw e;
            } finally {
                if (!done) {
                    sink.abort();
                }
            }
        });
    }

    CompletableFuture<byte[]> read(ChunkRef chunk) {
        return onDisk(() -> {
            ByteBuffer read = store.read(chunk.id(), 0, (int) chunk.length());
            byte[] bytes = new byte[read.remaining()];
            read.get(bytes);
            return bytes;
        });
    }

    StorageReply answer(StorageRequest request) {
        StorageReply.StateVersion knowledge =
                new StorageReply.StateVersion(table.ownersVersion(), book.deletedThrough());
        if (request instanceof StorageRequest.GetDigests) {
            return new StorageReply.Digests(knowledge, SlotDigest.pack(store.digests()));
        }
        if (request instanceof StorageRequest.ListChunks list) {
            try {
                return new StorageReply.ChunkIds(knowledge, store.listSlots(list.slots()));
            } catch (IOException e) {
                throw RondoException.retryable("volume-failed", name + ": " + e);
            }
        }
        List<ChunkId> asked = ((StorageRequest.HasChunks) request).chunks();
        byte[] present = new byte[asked.size()];
        for (int i = 0; i < present.length; i++) {
            present[i] = (byte) (store.has(asked.get(i)) ? 1 : 0);
        }
        return new StorageReply.ChunksPresent(knowledge, present);
    }

    // Periodic work

    private void report() {
        NamespaceRequest report = new NamespaceRequest.NodeReport(
                info(),
                book.cluster().isEmpty() ? "cluster" : book.cluster(),
                !book.cluster().isEmpty(),
                book.deletedThrough(),
                repairer.complete(),
                repairer.misplacedSlots(),
                new NamespaceRequest.NodeHealth(0, 0, 0, repairer.missing(), 0, store.failures()),
                1 - store.healthyShare(),
                book.promisedEpoch(),
                book.journaled());
        namespace.call(CALL_MILLIS, node -> node.ask(report)).whenComplete(watched((answer, failure) -> {
            if (failure == null) {
                obey((NamespaceReply.Orders) answer);
            } else {
                refused(SimulatedFailures.of(failure));
            }
            after(REPORT_MILLIS, this::report);
        }));
    }

    private static void refused(RondoException reason) {
        if (reason.is(ErrorCode.WRONG_CLUSTER) || reason.is(ErrorCode.JOURNAL_LOST)) {
            throw SimulationInvariants.violated("a node was taken for another cluster's", reason);
        }
    }

    private void obey(NamespaceReply.Orders answer) {
        onDisk(() -> {
            Map<Path, ChunkId> before = new TreeMap<>();
            for (ChunkId chunk : answer.orders().isEmpty() ? Set.<ChunkId>of() : held()) {
                before.put(store.pathOf(chunk).getFileName(), chunk);
            }
            try {
                orders.execute(answer);
                book.learn(answer.journaled());
            } finally {
                before.keySet().removeAll(putAside()); // a manifest was read and found damaged
                world.invariants.deleted(this, new HashSet<>(before.values()));
            }
            return true;
        });
        if (up() && answer.table() > table.version()) {
            namespace
                    .call(CALL_MILLIS, node -> node.ask(new NamespaceRequest.GetTable(table.version())))
                    .whenComplete(watched((reply, failure) -> {
                        if (failure == null) {
                            learn(reply);
                        } else {
                            SimulatedFailures.of(failure);
                        }
                    }));
        }
    }

    private void learn(NamespaceReply reply) {
        ((NamespaceReply.Table) reply)
                .table()
                .filter(newer -> newer.version() > table.version())
                .ifPresent(newer -> {
                    disturbed |= !table.nodes().isEmpty() && newer.ownersVersion() > table.ownersVersion();
                    table = newer;
                });
    }

    /** Whether slots have new owners, so that chunks have to be handed over. */
    boolean disturbed() {
        return disturbed;
    }

    /**
     * Compares its chunks with other nodes, fetches missing ones and deletes those of other owners. Returns true if no
     * work is left.
     */
    boolean repair() {
        CompletableFuture<Boolean> done = onDisk(() -> repairer.round());
        return up() && !done.isCompletedExceptionally() && done.getNow(false);
    }

    /**
     * Deletes orphans, like {@code DeleteOrderExecutor.sweep}, which has the namespace leader order the deletion. The
     * age of chunks is ignored, since files in memory have none. Returns false if the sweep must be repeated.
     */
    boolean sweep() {
        Map<String, List<ChunkId>> writerIds = new TreeMap<>();
        held().forEach(chunk -> writerIds
                .computeIfAbsent(chunk.writerId(), writerId -> new ArrayList<>())
                .add(chunk));
        List<String> asked = List.copyOf(writerIds.keySet());
        NamespaceRequest settle = new NamespaceRequest.FenceIdleWriters(asked, 0, List.copyOf(held()));
        return world.namespaceLeader()
                .map(leader -> leader.askNow(settle))
                .filter(CompletableFuture::isDone)
                .filter(answer -> !answer.isCompletedExceptionally())
                .map(answer -> {
                    NamespaceReply.LiveChunks owned = (NamespaceReply.LiveChunks) answer.join();
                    for (int i = 0; i < asked.size(); i++) {
                        if (!owned.writerIds().get(i).all()) {
                            keepOnly(
                                    writerIds.get(asked.get(i)),
                                    owned.writerIds().get(i));
                        }
                    }
                    return true;
                })
                .orElse(false);
    }

    private void keepOnly(List<ChunkId> candidates, NamespaceReply.LiveChunksOfWriter wanted) {
        Set<ChunkId> kept = new HashSet<>(wanted.chunks());
        for (NamespaceReply.ManifestRef manifest : wanted.manifests()) {
            for (ChunkRef chunk : manifest.chunks()) {
                kept.add(chunk.id());
                Manifest.WIRE
                        .decode(world.invariants.content(chunk))
                        .files()
                        .forEach(file -> file.chunks().forEach(each -> kept.add(each.id())));
            }
        }
        List<ChunkId> gone = new ArrayList<>(candidates);
        gone.removeIf(kept::contains);
        store.delete(gone);
    }
}
