package io.rondo.dfs.node.repair;

import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.metrics.Readings;
import io.rondo.base.time.Clock;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.node.chunks.ChunkStore;
import io.rondo.dfs.node.orders.DeleteOrderExecutor;
import io.rondo.dfs.node.orders.NodeChunks;
import io.rondo.dfs.node.orders.OrderCheckpoint;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.placement.SlotTable;
import io.rondo.dfs.protocol.SlotDigest;
import io.rondo.dfs.protocol.StorageReply;
import io.rondo.dfs.protocol.StorageRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes this node hold exactly the chunks of the slots it owns. Compares its chunks regularly with the owners and
 * former owners of its slots, fetches missing ones, and deletes chunks of other slots once enough owners have them. The
 * same rule repairs vanished replicas, writes that reached too few nodes, and slots with new owners. Damaged replicas
 * are mended first, by {@link BlockMender}.
 */
public final class Repairer implements Monitored, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Repairer.class);
    private static final long RETRY_MILLIS = 500;
    private static final int MAX_MISPLACED_SLOTS = 2_000;

    private final String self;
    private volatile int replicas;
    private final ChunkStore store;
    private final Supplier<SlotTable> table;
    private final OrderCheckpoint checkpoint;
    private final DeleteOrderExecutor orders;
    private final PeerNodes peers;
    private final Throttle throttle;
    private final ChunkCopier copier;
    private final BlockMender mender;
    private final RepairSettings settings;
    private final Clock clock;
    private final Object wake = new Object();
    private boolean woken;
    private Thread thread;
    private boolean closed;
    private volatile long complete;
    private volatile long missing;
    private volatile List<Integer> misplacedSlots = List.of();
    private Set<Integer> lackingBefore = Set.of();

    /**
     * @param replicas the number of replicas that each chunk should have; slots have fewer owners if too few nodes
     *     accept chunks
     * @param table returns the current slot table
     */
    public Repairer(
            String self,
            int replicas,
            NodeChunks chunks,
            Supplier<SlotTable> table,
            PeerNodes peers,
            RepairSettings settings,
            Clock clock) {
        this.self = self;
        this.replicas = replicas;
        this.store = chunks.store();
        this.table = table;
        this.checkpoint = chunks.checkpoint();
        this.orders = chunks.orders();
        this.peers = peers;
        this.throttle = new Throttle(settings.repairRate());
        this.copier = new ChunkCopier(peers, store, throttle);
        this.mender = new BlockMender(peers, store, throttle);
        this.settings = settings;
        this.clock = clock;
    }

    /** The latest table for which this node has all chunks of its slots. */
    public long complete() {
        return complete;
    }

    /** The number of chunks that are known to be missing here. */
    public long missing() {
        return missing;
    }

    /** Some slots that this node does not own but has chunks of that an owner lacks. */
    public List<Integer> misplacedSlots() {
        return misplacedSlots;
    }

    /** Takes the store's replication in place of this node's setting. */
    public void setReplication(int ofStore) {
        replicas = ofStore;
    }

    /** Called when there is a new slot table. */
    public void tableChanged() {
        SlotTable now = table.get();
        boolean alone = now.nodes().size() == 1 && now.nodes().get(0).id().equals(self);
        if (alone) {
            complete = now.version();
        }
        if (!alone || store.damaged() > 0) {
            wake();
        }
    }

    /** Starts a round at once, because a chunk is missing. */
    public void wake() {
        synchronized (wake) {
            woken = true;
            wake.notifyAll();
            if (thread == null && !closed) {
                thread = new DaemonThreads("repair").newThread(this::run);
                thread.start();
            }
        }
    }

    private void run() {
        boolean done = true;
        while (await(done ? settings.round().toMillis() : RETRY_MILLIS)) {
            try {
                done = round();
            } catch (IOException | RuntimeException e) {
                LOG.warn("a round of repair failed: {}", e.toString());
                done = false;
            }
        }
    }

    /** Returns false when closed. */
    private boolean await(long millis) {
        synchronized (wake) {
            try {
                if (!woken && !closed) {
                    wake.wait(clock.realMillis(millis));
                }
            } catch (InterruptedException e) {
                return false;
            }
            woken = false;
            return !closed;
        }
    }

    /** Moves readable chunks from failed volumes to others; the rest counts as missing. */
    private void emptyFailedVolumes() throws IOException {
        for (ChunkId chunk : store.inFailedVolumes()) {
            try {
                throttle.take(store.moveToHealthyVolume(chunk));
            } catch (IOException | RondoException e) {
                LOG.warn("{} could not be moved to another volume: {}", chunk, e.toString());
            }
        }
    }

    /** Compares and repairs once, on the caller's thread. Returns whether nothing was left to do. */
    public boolean round() throws IOException {
        SlotTable now = table.get();
        emptyFailedVolumes();
        if (now.nodes().stream().noneMatch(node -> node.id().equals(self))) {
            return false; // the table does not contain this node yet
        }
        ReplicaComparison others = new ReplicaComparison(now, self, peers);
        mender.mendAll(others);
        Map<Integer, SlotDigest> here = store.digests();
        boolean hasAll = fetchMissing(now, others, here) & others.isComplete();
        store.cleanQuarantine();
        if (hasAll && table.get().version() == now.version()) {
            complete = now.version();
        }
        return dropMisplaced(now, others, here) & hasAll;
    }

    /** Returns whether this node now has all chunks that others have of its slots. */
    private boolean fetchMissing(SlotTable now, ReplicaComparison others, Map<Integer, SlotDigest> here)
            throws IOException {
        Map<String, List<Integer>> differences = others.differences(here);
        Set<Integer> slots = new TreeSet<>();
        Map<String, List<ChunkId>> lists = new TreeMap<>();
        boolean answered = true;
        for (Map.Entry<String, List<Integer>> difference : differences.entrySet()) {
            Optional<List<ChunkId>> list = others.list(others.node(difference.getKey()), difference.getValue());
            answered &= list.isPresent();
            list.ifPresent(chunks -> lists.put(difference.getKey(), chunks));
            slots.addAll(difference.getValue());
        }
        List<RepairPlan.Fetch> fetches = RepairPlan.of(new HashSet<>(store.listSlots(slots)), lists);
        if (!fetches.isEmpty()) {
            LOG.info("fetches {} chunks that are missing here", fetches.size());
        }
        missing = fetches.size();
        long left = 0;
        for (RepairPlan.Fetch fetch : fetches) {
            if (table.get().ownersVersion() != now.ownersVersion()
                    || Thread.currentThread().isInterrupted()) {
                return false;
            }
            boolean done = fetch(now, others, fetch);
            left += done ? 0 : 1;
            missing--;
        }
        missing = left;
        return answered && left == 0;
    }

    /** Returns whether the chunk is here now or no longer exists. */
    private boolean fetch(SlotTable now, ReplicaComparison others, RepairPlan.Fetch fetch) {
        if (store.has(fetch.chunk())) {
            return true; // a client has written it meanwhile
        }
        boolean gone = true;
        for (String holder : fetch.holders()) {
            // The order matters: if the holder has executed at least these deletions and still has the chunk, they did
            // not delete it.
            long deletions = orders.deletions();
            if (deletions % 2 != 0) {
                return false; // a deletion is running and not yet recorded
            }
            long deletedThrough = checkpoint.deletedThrough();
            Optional<StorageReply.ChunksPresent> present = peers.ask(
                    others.node(holder),
                    new StorageRequest.HasChunks(List.of(fetch.chunk())),
                    StorageReply.ChunksPresent.class);
            if (present.isEmpty() || present.get().stateVersion().deletedThrough() < deletedThrough) {
                gone = false;
                continue;
            }
            if (present.get().present()[0] == 0) {
                continue;
            }
            try {
                copier.copy(fetch.chunk(), others.node(holder), () -> {
                    if (orders.deletions() != deletions || table.get().ownersVersion() != now.ownersVersion()) {
                        throw new IOException("chunks were deleted or slots got new owners during the copy");
                    }
                });
                return true;
            } catch (IOException | RondoException e) {
                LOG.debug("{} could not be copied from {}: {}", fetch.chunk(), holder, e.toString());
                gone = false;
            }
        }
        return gone;
    }

    /**
     * Deletes chunks of misplaced slots that all owners have. If a slot has fewer owners than there should be replicas,
     * the chunks stay as additional replicas. Returns whether no chunk is left to be deleted.
     */
    private boolean dropMisplaced(SlotTable now, ReplicaComparison others, Map<Integer, SlotDigest> here)
            throws IOException {
        List<Integer> misplaced = new ArrayList<>(here.keySet());
        misplaced.removeIf(others::owned);
        misplaced.sort(null);
        Map<String, Set<ChunkId>> chunksOfOwners = new TreeMap<>();
        boolean allAnswered = true;
        for (NodeInfo owner : now.nodes()) {
            List<Integer> asked = misplaced.stream()
                    .filter(slot -> others.owners(slot).contains(owner))
                    .toList();
            if (!asked.isEmpty()) {
                Optional<List<ChunkId>> list = others.answered(owner) ? others.list(owner, asked) : Optional.empty();
                allAnswered &= list.isPresent();
                list.ifPresent(chunks -> chunksOfOwners.put(owner.id(), new HashSet<>(chunks)));
            }
        }
        Set<Integer> lacking = new TreeSet<>();
        boolean dropped = true;
        for (ChunkId chunk : store.listSlots(misplaced)) {
            List<NodeInfo> owners = others.owners(chunk.slot());
            boolean answered = owners.stream().allMatch(owner -> chunksOfOwners.containsKey(owner.id()));
            boolean everywhere = answered
                    && !owners.isEmpty()
                    && owners.stream()
                            .allMatch(owner -> chunksOfOwners.get(owner.id()).contains(chunk));
            if (everywhere && owners.size() >= replicas) {
                if (owners.stream().anyMatch(owner -> isIntact(chunk, owner))) {
                    store.delete(chunk, () -> requireSameOwners(now));
                } else {
                    dropped = false;
                }
            } else if (!everywhere) {
                dropped = false;
                if (answered) {
                    lacking.add(chunk.slot());
                }
            }
        }
        // Only slots that lacked chunks in the last round too: others may just be being written or deleted.
        misplacedSlots = lacking.stream()
                .filter(lackingBefore::contains)
                .limit(MAX_MISPLACED_SLOTS)
                .toList();
        lackingBefore = lacking;
        return dropped && allAnswered;
    }

    /** An owner's replica may have damage that nobody has noticed, and then the replica here is not surplus. */
    private boolean isIntact(ChunkId chunk, NodeInfo owner) {
        try {
            throttle.take(peers.verify(owner, chunk).length());
            return true;
        } catch (IOException | RondoException e) {
            LOG.debug("{} could not be verified on {}: {}", chunk, owner.id(), e.toString());
            return false;
        }
    }

    /** If the owners have changed, this node may be one of them. */
    private void requireSameOwners(SlotTable now) throws IOException {
        if (table.get().ownersVersion() != now.ownersVersion()) {
            throw new IOException("the slots have new owners");
        }
    }

    @Override
    public void read(Readings out) {
        out.gauge("rondo_chunks_missing", "Replicas that this node should have, and has yet to copy.", missing);
        copier.read(out);
        mender.read(out);
    }

    @Override
    public void close() {
        Thread running;
        synchronized (wake) {
            closed = true;
            wake.notifyAll();
            running = thread;
        }
        if (running != null) {
            DaemonThreads.stop(running);
        }
    }
}
