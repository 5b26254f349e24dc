package io.rondo.dfs.node.chunks;

import io.rondo.base.disk.DiskOperations;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.StateLog;
import io.rondo.base.transfer.BulkSink;
import io.rondo.base.transfer.BulkSource;
import io.rondo.dfs.chunk.SnapshotWriterId;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.protocol.ChunkRequest;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.PeerProtocol;
import io.rondo.dfs.protocol.SlotDigest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the chunks of a node in one or several volumes, each chunk in one of them. If a volume fails, its readable
 * chunks are moved to the others; the rest is missing and repaired from other nodes.
 */
public final class ChunkStore {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkStore.class);

    /** The file that each data directory of a node has. */
    public static final String NODE_ID = "node-id";

    private static final int WINDOW = 1 << 20;

    /** The longest range that is served from a damaged replica, through memory. Readers then ask block by block. */
    private static final int MAX_SALVAGED = 8 << 20;

    /** Below this free space there may be no room for a chunk of a leader's snapshot, or for recording a deletion. */
    public static final long MIN_WORKING_BYTES = 20 << 20;

    private final List<Volume> volumes;
    private final long reserveBytes;

    /**
     * Held whenever a chunk is added or removed, so that a decision based on the present chunks stays valid until it is
     * executed.
     */
    private final Object lock;

    private ChunkStore(List<Volume> volumes, long reserveBytes, Object lock) {
        this.volumes = volumes;
        this.reserveBytes = reserveBytes;
        this.lock = lock;
    }

    /** Opens a local directory. Creates it if needed and removes half-written files of a crash. */
    public static ChunkStore open(Path root, long reserveBytes, boolean sync) {
        return open(List.of(root), reserveBytes, DiskOperations.REAL, sync);
    }

    /**
     * Opens several directories, some of which may have failed.
     *
     * @param reserveBytes below this free space a volume accepts only leaders' snapshots
     * @param sync whether acknowledged chunks must survive a loss of power
     */
    public static ChunkStore open(List<Path> roots, long reserveBytes, DiskOperations disk, boolean sync) {
        Object lock = new Object();
        List<Volume> volumes = roots.stream()
                .map(root -> new Volume(root, disk, sync, reserveBytes, lock))
                .toList();
        volumes.forEach(Volume::open);
        ChunkStore store = new ChunkStore(volumes, reserveBytes, lock);
        store.count();
        if (store.isGone()) {
            throw new RondoException(ErrorKind.RESOURCE, "volume-failed", "Nothing can be stored: " + store.failures());
        }
        return store;
    }

    /**
     * Counts the chunks. If two volumes have the same one, it was being moved from a failed volume; the first undamaged
     * copy is kept.
     */
    private void count() {
        for (int directory = 0; directory < ChunkPaths.DIRECTORIES; directory++) {
            Map<ChunkId, Volume> holders = new HashMap<>();
            for (Volume volume : volumes) {
                try {
                    for (ChunkId id : volume.inDirectory(directory)) {
                        volume.count(id);
                        Volume other = holders.put(id, volume);
                        if (other != null) {
                            keepOne(id, other, volume);
                        }
                    }
                } catch (IOException e) {
                    volume.markFailed("it could not be read: " + e);
                }
            }
        }
    }

    private static void keepOne(ChunkId id, Volume first, Volume second) {
        try {
            first.verify(id);
            second.delete(id);
        } catch (IOException | RondoException e) {
            first.delete(id); // unless it is in quarantine
        }
    }

    /**
     * Checks whether a chunk may be added or removed. Called just before that, while no other chunk is; throws to
     * refuse.
     */
    public interface Admission {
        void check() throws IOException;
    }

    /** Runs a change while no chunk is added or removed. */
    public void exclusively(Runnable change) {
        synchronized (lock) {
            change.run();
        }
    }

    /** Stores a chunk. Storing it again succeeds if it has the same bytes. */
    public BulkSink put(ChunkId id, Admission admission) throws IOException {
        ChunkPaths.of(id);
        Volume volume = volumeFor(id);
        volume.makeDirectoryOf(id);
        return incoming(volume, id, admission);
    }

    /** Stores new chunks of one slot in one volume, so that they share the force of their directory. */
    public BulkSink put(ChunkRequest.PutSeveral put, Function<ChunkId, Admission> admissions) throws IOException {
        ChunkPaths.of(put.id());
        Volume volume = volumeFor(put.id());
        volume.makeDirectoryOf(put.id());
        return new IncomingChunks(volume, put.parts(), id -> incoming(volume, id, admissions.apply(id)));
    }

    private IncomingChunk incoming(Volume volume, ChunkId id, Admission admission) throws IOException {
        return new IncomingChunk(
                volume,
                id,
                admission,
                lock,
                () -> volumes.stream().filter(other -> other != volume).forEach(other -> other.hide(id)));
    }

    /** The volume for a new chunk: the one that already has it, or else the one with most free space. */
    private Volume volumeFor(ChunkId id) {
        Volume best = null;
        long most = 0;
        for (Volume volume : volumes) {
            long free = volume.freeBytes();
            if (volume.hasFailed()) {
                continue;
            }
            if (volumes.size() > 1 && volume.has(id)) {
                return volume;
            }
            if (best == null || free > most) {
                best = volume;
                most = free;
            }
        }
        if (best == null) {
            throw new RondoException(
                    ErrorKind.RESOURCE, "volume-suspect", "This node accepts no more chunks: " + failures());
        }
        if (SnapshotWriterId.parse(id.writerId()).isPresent()) {
            if (most < MIN_WORKING_BYTES) {
                best.reserve().release();
            }
        } else if (most < reserveBytes) {
            throw new RondoException(
                    ErrorKind.RESOURCE,
                    ErrorCode.NO_SPACE,
                    "The disk of the storage directory has only " + (most >> 20) + " MiB left, and "
                            + (reserveBytes >> 20)
                            + " MiB are kept in reserve. Make room, or lower rondo.disk-reserve. Removed files"
                            + " keep their space while the trash or a snapshot has them, also that of an export:"
                            + " see bin/ring snapshots. bin/ring orphans counts what killed writers have left.");
        }
        return best;
    }

    /** Reserves space for leaders' snapshots on disks that are nearly full. Must be called regularly. */
    public void adjustReserve() {
        volumes.forEach(volume -> volume.reserve().adjust(volume.freeBytes()));
    }

    /**
     * Must be called before chunks are deleted, as the deletion has to be recorded: releases the reserved space on full
     * disks.
     */
    public void releaseReserveToDelete() {
        volumes.stream()
                .filter(volume -> volume.freeBytes() < MIN_WORKING_BYTES)
                .forEach(volume -> volume.reserve().release());
    }

    /** Whether any volume accepts chunks. */
    public boolean takesChunks() {
        return volumes.stream().anyMatch(volume -> !volume.hasFailed());
    }

    /** The share of volumes that accept chunks, from 0 to 1. */
    public double healthyShare() {
        long healthy = volumes.stream().filter(volume -> !volume.hasFailed()).count();
        return (double) healthy / volumes.size();
    }

    /** Whether all volumes have failed and none is readable. */
    public boolean isGone() {
        return volumes.stream().allMatch(volume -> volume.hasFailed() && !volume.isReadable());
    }

    /** Which volumes accept no more chunks, and why; usually empty. */
    public String failures() {
        return volumes.stream()
                .map(Volume::failure)
                .filter(failure -> !failure.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /** The directories of the volumes that accept chunks, or all directories if there is none. */
    public List<Path> healthyDirectories() {
        List<Path> healthy = volumes.stream()
                .filter(volume -> !volume.hasFailed())
                .map(Volume::root)
                .toList();
        return healthy.isEmpty() ? volumes.stream().map(Volume::root).toList() : healthy;
    }

    public long chunks() {
        return volumes.stream().mapToLong(volume -> volume.index().chunks()).sum();
    }

    /** The size of all chunks' files. */
    public long bytes() {
        return volumes.stream().mapToLong(volume -> volume.index().bytes()).sum();
    }

    /** The digest of each slot that has chunks. */
    public Map<Integer, SlotDigest> digests() {
        Map<Integer, SlotDigest> all = new TreeMap<>();
        for (Volume volume : volumes) {
            volume.index()
                    .digests()
                    .forEach((slot, digest) -> all.merge(
                            slot,
                            digest,
                            (one, other) -> new SlotDigest(one.count() + other.count(), one.hash() ^ other.hash())));
        }
        return all;
    }

    /** Whether each volume takes chunks, for the log. */
    public Map<String, StateLog.State> volumeStates() {
        Map<String, StateLog.State> states = new TreeMap<>();
        volumes.forEach(volume -> states.put("The disk of " + volume.root(), volume.state(reserveBytes)));
        return states;
    }

    /**
     * The disks of the volumes that accept chunks, each once.
     *
     * @param host the one in the node's address
     */
    public List<NamespaceRequest.Disk> disks(String host) {
        Map<String, NamespaceRequest.Disk> disks = new TreeMap<>();
        for (Volume volume : volumes) {
            long free = volume.freeBytes();
            if (!volume.hasFailed()) {
                long size = Math.max(free, volume.root().toFile().getTotalSpace());
                String id = volume.diskId(host);
                disks.put(id, new NamespaceRequest.Disk(id, free, size, free < reserveBytes));
            }
        }
        return List.copyOf(disks.values());
    }

    /** The volume that has a chunk. With one volume, it is not checked whether it has the chunk. */
    private Volume holder(ChunkId id) {
        if (volumes.size() == 1) {
            return volumes.get(0);
        }
        return volumes.stream().filter(volume -> volume.has(id)).findFirst().orElseThrow(() -> Volume.missing(id));
    }

    /** Reads a range and verifies it. A damaged chunk is moved to the quarantine and counts as missing. */
    public ByteBuffer read(ChunkId id, long offset, int length) throws IOException {
        return holder(id).read(id, offset, length);
    }

    /**
     * A range to be sent to a receiver that verifies it; whole blocks are not verified here. A damaged replica
     * serves the ranges that are intact.
     *
     * @param unreadable called if the chunk cannot be read while it is sent; it is already in quarantine then
     */
    public BulkSource toSend(ChunkId id, long offset, int length, Runnable unreadable) throws IOException {
        if (has(id)) {
            return holder(id).toSend(id, offset, length, unreadable);
        }
        if (length < 0 || length > MAX_SALVAGED) {
            throw Volume.missing(id);
        }
        return new BulkSource.Memory(files(id).range(offset, length).orElseThrow(() -> Volume.missing(id)));
    }

    /** Returns a part of a chunk, if any replica here has it intact. */
    public PeerProtocol.Salvaged salvage(PeerProtocol.Salvage request) {
        ReplicaFiles files = files(request.chunk());
        Optional<ByteBuffer> found =
                request instanceof PeerProtocol.Salvage.Block block ? files.block(block) : files.tail();
        return new PeerProtocol.Salvaged(found.map(ByteBuffer::array).orElse(null));
    }

    /** Includes hidden files, since a failed volume cannot move a damaged replica to its quarantine. */
    private ReplicaFiles files(ChunkId id) {
        List<Path> files = new ArrayList<>();
        volumes.forEach(volume -> files.addAll(volume.quarantine().files(id)));
        volumes.forEach(volume -> files.add(volume.file(id)));
        return new ReplicaFiles(id, files, volumes.get(0).disk());
    }

    /** Reads and verifies a whole chunk. A damaged one is moved to the quarantine. */
    public ChunkRequest.Stored verify(ChunkId id) throws IOException {
        return holder(id).verify(id);
    }

    /** The number of chunks in quarantine. */
    public long damaged() {
        return quarantined().size();
    }

    public List<ChunkId> quarantined() {
        return volumes.stream()
                .flatMap(volume -> volume.quarantine().chunks().stream())
                .distinct()
                .toList();
    }

    public boolean isQuarantined(ChunkId id) {
        return volumes.stream()
                .anyMatch(volume -> !volume.quarantine().files(id).isEmpty());
    }

    /** Makes the counts and digests those of the files on the disks. Returns whether they were not. */
    public boolean recount() {
        boolean differed = false;
        for (Volume volume : volumes) {
            for (int directory = 0; directory < ChunkPaths.DIRECTORIES; directory++) {
                try {
                    differed |= volume.recount(directory);
                } catch (IOException e) {
                    LOG.debug("a directory of {} cannot be listed", volume.root(), e);
                }
            }
        }
        return differed;
    }

    /** Deletes damaged files of which this node has a good replica again. Others may be the last copies. */
    public void cleanQuarantine() {
        for (Volume volume : volumes) {
            for (ChunkId id : volume.quarantine().chunks()) {
                if (isGood(id)) {
                    synchronized (lock) {
                        if (has(id)) { // otherwise the new replica has just gone into quarantine too
                            volume.quarantine().delete(id);
                        }
                    }
                }
            }
        }
    }

    private boolean isGood(ChunkId id) {
        try {
            verify(id);
            return true;
        } catch (IOException | RondoException e) {
            return false;
        }
    }

    public boolean has(ChunkId id) {
        return volumes.stream().anyMatch(volume -> volume.has(id));
    }

    /** The file of a chunk, for short-circuit reads. */
    public Path pathOf(ChunkId id) {
        Volume holder = holder(id);
        if (!holder.has(id)) {
            throw Volume.missing(id);
        }
        return holder.file(id).toAbsolutePath();
    }

    /** Deletes chunks, also from the quarantine; missing ones are ignored. */
    public void delete(List<ChunkId> ids) {
        for (ChunkId id : ids) {
            for (Volume volume : volumes) {
                synchronized (lock) { // or a repair could bring the chunk back between the two steps
                    volume.delete(id);
                    volume.quarantine().delete(id);
                }
            }
        }
    }

    /**
     * Makes all deletions so far durable in {@link #healthyDirectories}: a loss of power does not bring the chunks
     * back. Called by one thread only.
     */
    public void forceDeletions() throws IOException {
        List<Path> healthy = healthyDirectories();
        for (Volume volume : volumes) {
            if (healthy.contains(volume.root())) {
                volume.forceDeletions();
            }
        }
    }

    /** Deletes a chunk if the check allows it. No chunk is added or removed between the check and the deletion. */
    public void delete(ChunkId id, Admission permission) throws IOException {
        synchronized (lock) {
            permission.check();
            delete(List.of(id));
        }
    }

    /** The chunks in failed volumes, if there is another volume for them. */
    public List<ChunkId> inFailedVolumes() throws IOException {
        List<ChunkId> found = new ArrayList<>();
        for (int directory = 0; directory < ChunkPaths.DIRECTORIES && takesChunks(); directory++) {
            found.addAll(inDirectory(
                    directory, volumes.stream().filter(Volume::hasFailed).toList()));
        }
        return found;
    }

    /** Moves a chunk from a failed volume to another one and verifies it. Returns its length. */
    public long moveToHealthyVolume(ChunkId id) throws IOException {
        long length = verify(id).length();
        BulkSink sink = put(id, () -> {
            if (!has(id)) {
                throw new IOException("it was deleted meanwhile");
            }
        });
        boolean done = false;
        try {
            for (long at = 0; at < length; at += WINDOW) {
                sink.accept(read(id, at, (int) Math.min(WINDOW, length - at)));
            }
            sink.finish();
            done = true;
            return length;
        } finally {
            if (!done) {
                sink.abort();
            }
        }
    }

    /** The chunks whose writer id passes a test. */
    public List<ChunkId> list(Predicate<String> writerId) throws IOException {
        List<ChunkId> found = new ArrayList<>();
        for (int directory = 0; directory < ChunkPaths.DIRECTORIES; directory++) {
            for (ChunkId id : inDirectory(directory)) {
                if (writerId.test(id.writerId())) {
                    found.add(id);
                }
            }
        }
        return found;
    }

    /** The chunks of some slots. */
    public List<ChunkId> listSlots(Collection<Integer> slots) throws IOException {
        Set<Integer> requested = new HashSet<>(slots);
        Set<Integer> directories = new TreeSet<>();
        requested.forEach(slot -> directories.add(ChunkPaths.directoryNumber(slot)));
        List<ChunkId> found = new ArrayList<>();
        for (int directory : directories) {
            for (ChunkId id : inDirectory(directory)) {
                if (requested.contains(id.slot())) {
                    found.add(id);
                }
            }
        }
        return found;
    }

    /** The number of directories with chunks; they are numbered from 0. */
    public int directories() {
        return ChunkPaths.DIRECTORIES;
    }

    /** The chunks of one directory, sorted by name within each volume. */
    public List<ChunkId> inDirectory(int directory) throws IOException {
        return inDirectory(directory, volumes);
    }

    private List<ChunkId> inDirectory(int directory, List<Volume> some) throws IOException {
        List<ChunkId> found = new ArrayList<>();
        for (Volume volume : some) {
            try {
                found.addAll(volume.inDirectory(directory));
            } catch (IOException e) {
                if (!takesChunks()) {
                    throw e; // with another volume the chunks count as missing and are repaired
                }
            }
        }
        return found;
    }
}
