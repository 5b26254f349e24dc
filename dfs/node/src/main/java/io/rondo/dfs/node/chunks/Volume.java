package io.rondo.dfs.node.chunks;

import io.rondo.base.disk.DiskOperations;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.StateLog;
import io.rondo.base.transfer.BulkSource;
import io.rondo.dfs.chunk.ChunkFile;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.protocol.ChunkRequest;
import io.rondo.engine.data.disk.Mount;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The chunks in one directory, which is meant to be on a disk of its own. A volume has failed once its disk has failed
 * to write, force or read: it accepts no more chunks but is still read. Chunks that cannot be deleted from it are
 * hidden.
 *
 * <p>It is not tried again before the node restarts, because a failed fsync leaves a file's state unknown. A full disk
 * has not failed.
 */
final class Volume {
    private static final Logger LOG = LoggerFactory.getLogger(Volume.class);
    private static final int WINDOW = 1 << 20;
    private static final String QUARANTINE = "quarantine";

    private final Path root;
    private final Path chunks;
    private final Path incoming;
    private final Quarantine quarantine;

    private final DiskOperations disk;
    private final boolean sync;
    /** Held whenever a chunk is added to or removed from any volume. */
    private final Object lock;
    /** Directories whose names have been forced to disk. */
    private final Set<Path> durable = ConcurrentHashMap.newKeySet();
    /**
     * Directories from which chunks were deleted since they were last forced. After a loss of power these chunks may be
     * back.
     */
    private final Set<Path> unforced = new HashSet<>();
    /** Deleted chunks whose files could not be removed. */
    private final Set<ChunkId> hidden = ConcurrentHashMap.newKeySet();

    private final SlotIndex index = new SlotIndex();
    /** Why the volume has failed; null if it has not. */
    private volatile String failure;

    private final SnapshotReserve reserve;

    /** Empty until it is known. Every thread would find the same value. */
    private volatile String diskId = "";

    /** @param reserveBytes below this free space only leaders' snapshots are accepted */
    Volume(Path root, DiskOperations disk, boolean sync, long reserveBytes, Object lock) {
        this.root = root;
        this.chunks = root.resolve("chunks");
        this.incoming = root.resolve("incoming");
        this.quarantine = new Quarantine(root.resolve(QUARANTINE), disk);
        this.disk = disk;
        this.sync = sync;
        this.lock = lock;
        this.reserve = new SnapshotReserve(disk, incoming.resolve("room-for-snapshots"), reserveBytes);
    }

    /** Creates the directory if needed and removes half-written files of a crash. */
    void open() {
        try {
            disk.makeDirectoriesDurably(root);
            disk.deleteTree(incoming);
            for (Path directory : List.of(incoming, root.resolve(QUARANTINE), chunks)) {
                disk.makeDirectory(directory);
            }
            forceNames(root);
            forceNames(chunks);
            for (Path directory : disk.list(chunks)) { // a killed process may have left their entries unforced
                if (disk.isDirectory(directory)) {
                    forceNames(directory);
                    durable.add(directory);
                }
            }
        } catch (IOException e) {
            markFailed("its directory cannot be written: " + e);
        }
    }

    Path root() {
        return root;
    }

    DiskOperations disk() {
        return disk;
    }

    SlotIndex index() {
        return index;
    }

    /** Whether the directory of chunks is there. */
    boolean isReadable() {
        return disk.isDirectory(chunks);
    }

    /** Whether the node's own files are there. If they are, a missing directory was deleted, and the disk is sound. */
    private boolean isMounted() {
        return disk.exists(root.resolve(ChunkStore.NODE_ID));
    }

    private boolean wasDeleted(IOException failure) {
        return failure instanceof NoSuchFileException && isMounted();
    }

    boolean hasFailed() {
        return failure != null;
    }

    /** Why this volume accepts no more chunks; empty if it does. */
    String failure() {
        return failure == null ? "" : root + " accepts no more chunks: " + failure;
    }

    void markFailed(String reason) {
        if (failure == null) {
            failure = reason;
            LOG.error("The storage directory {} accepts no more chunks: {}", root, reason);
        }
    }

    StateLog.State state(long reserveBytes) {
        boolean full = freeBytes() <= reserveBytes;
        if (failure != null) {
            return StateLog.State.trouble("has failed");
        }
        return full
                ? StateLog.State.trouble("is full but for rondo.disk-reserve, and takes no chunks")
                : StateLog.State.fine("has room");
    }

    /** The free space in bytes; 0 for a failed volume. */
    long freeBytes() {
        if (failure == null) {
            try {
                return disk.usableSpace(isMounted() ? root : chunks);
            } catch (IOException e) {
                markFailed("its free space could not be read: " + e);
            }
        }
        return 0;
    }

    /**
     * Names the file system by the kernel that has mounted it and by its device, since hosts may have the same name. Without
     * Linux, the node's address stands for the kernel.
     */
    String diskId(String host) {
        if (diskId.isEmpty()) {
            try {
                String mount = Mount.of(root).id();
                diskId = mount.isEmpty() ? host + ":" + Files.getAttribute(root, "unix:dev") : mount;
            } catch (IOException | UnsupportedOperationException e) {
                return host + ":" + root;
            }
        }
        return diskId;
    }

    SnapshotReserve reserve() {
        return reserve;
    }

    Path file(ChunkId id) {
        return chunks.resolve(ChunkPaths.directoryOfSlot(id.slot())).resolve(ChunkPaths.of(id));
    }

    Path incoming() {
        return incoming;
    }

    boolean syncs() {
        return sync;
    }

    boolean has(ChunkId id) {
        return disk.exists(file(id)) && !hidden.contains(id);
    }

    /** Creates and forces the directory of a chunk if it is missing. Concurrent callers wait for the first. */
    void makeDirectoryOf(ChunkId id) throws IOException {
        Path directory = file(id).getParent();
        if (disk.isDirectory(directory) && disk.isDirectory(incoming) && durable.contains(directory)) {
            return;
        }
        synchronized (durable) {
            if (isMounted()) {
                durable.remove(directory);
                for (Path top : List.of(incoming, chunks)) {
                    if (!disk.isDirectory(top)) {
                        writing(() -> disk.makeDirectoriesDurably(top));
                    }
                }
            }
            writing(() -> disk.makeDirectory(directory));
            forcing(() -> forceNames(chunks));
            durable.add(directory);
        }
    }

    private void forceNames(Path directory) throws IOException {
        if (sync) {
            disk.forceDirectory(directory);
        }
    }

    void forceDirectoryOf(ChunkId id) throws IOException {
        forcing(() -> forceNames(file(id).getParent()));
    }

    interface Step {
        void run() throws IOException;
    }

    /** Runs a write. If the disk is at fault, the volume has failed. */
    void writing(Step step) throws IOException {
        try {
            step.run();
        } catch (IOException e) {
            requireNotFull(e);
            if (DiskFailure.isPermanent(e) && !wasDeleted(e)) {
                markFailed("it could not be written: " + e.getMessage());
            }
            throw e;
        }
    }

    private void requireNotFull(IOException failure) {
        if (DiskFailure.isFull(failure)) {
            throw new RondoException(
                    ErrorKind.RESOURCE,
                    ErrorCode.NO_SPACE,
                    "The disk of the storage directory " + root + " is full.",
                    failure);
        }
    }

    /**
     * Forces a new file, which is discarded if that fails. Some file systems find out only then that they are full; the
     * volume is sound in that case.
     */
    void forcingNewFile(Step step) throws IOException {
        forcing(() -> {
            try {
                step.run();
            } catch (IOException e) {
                requireNotFull(e);
                throw e;
            }
        });
    }

    /** Runs a force. If it fails, the volume has failed, as it is unknown what the kernel has written. */
    void forcing(Step step) throws IOException {
        try {
            step.run();
        } catch (ClosedChannelException e) {
            throw e; // the calling thread was interrupted
        } catch (IOException e) {
            if (wasDeleted(e)) {
                throw e;
            }
            markFailed("a write could not be forced to disk: " + e.getMessage());
            throw e;
        }
    }

    /**
     * The chunks of a directory, sorted by name. If it cannot be listed, the volume has failed and these chunks are
     * missing.
     */
    List<ChunkId> inDirectory(int directory) throws IOException {
        Path path = chunks.resolve(ChunkPaths.directory(directory));
        List<ChunkId> found = new ArrayList<>();
        try {
            if (disk.isDirectory(path)) {
                for (Path file : disk.list(path)) {
                    ChunkPaths.parse(file)
                            .filter(id -> ChunkPaths.directoryNumber(id.slot()) == directory && !hidden.contains(id))
                            .ifPresent(found::add);
                }
            } else if (durable.contains(path)) {
                throw new NoSuchFileException(path.toString());
            }
        } catch (IOException e) {
            if (wasDeleted(e)) {
                return List.of();
            }
            if (DiskFailure.isPermanent(e)) {
                markFailed("it could not be read: " + e);
                index.forget(ChunkPaths.slots(directory));
            }
            throw e;
        }
        return found;
    }

    /** Makes the index count what a directory holds. Returns whether files had vanished, appeared or changed in size. */
    boolean recount(int directory) throws IOException {
        if (index.matches(ChunkPaths.slots(directory), sizes(directory))) {
            return false;
        }
        synchronized (lock) { // the first look held up no writer, but may have raced with one
            Map<ChunkId, Long> files = sizes(directory);
            boolean differs = !index.matches(ChunkPaths.slots(directory), files);
            index.replace(ChunkPaths.slots(directory), files);
            if (!differs) {
                return false;
            }
        }
        for (ChunkId id : inDirectory(directory)) {
            try {
                reading(id, file -> ChunkFile.open(file, id)); // sets aside a file that was cut or extended
            } catch (IOException | RondoException e) {
                LOG.debug("the footer of {} cannot be read: {}", id, e.toString());
            }
        }
        return true;
    }

    private Map<ChunkId, Long> sizes(int directory) throws IOException {
        Map<ChunkId, Long> sizes = new HashMap<>();
        inDirectory(directory).forEach(id -> sizes.put(id, sizeOrZero(file(id))));
        return sizes;
    }

    /** Counts a chunk that was found at the start. */
    void count(ChunkId id) throws IOException {
        index.add(id, disk.size(file(id)));
    }

    interface Reading<T> {
        T from(FileChannel file) throws IOException;
    }

    private <T> T reading(ChunkId id, Reading<T> reading) throws IOException {
        try (FileChannel file = openToRead(id)) {
            return reading(id, file, reading);
        }
    }

    /** Runs a read. A damaged or unreadable chunk is moved to the quarantine and counts as missing. */
    private <T> T reading(ChunkId id, FileChannel file, Reading<T> reading) throws IOException {
        try {
            return reading.from(file);
        } catch (ChunkFile.CorruptChunk e) {
            setAside(id);
            throw e;
        } catch (IOException e) {
            if (DiskFailure.isPermanent(e)) {
                markUnreadable(id, e);
            }
            throw e;
        }
    }

    private void markUnreadable(ChunkId id, IOException cause) {
        markFailed("it could not be read: " + cause.getMessage());
        setAside(id);
    }

    private FileChannel openToRead(ChunkId id) throws IOException {
        if (hidden.contains(id)) {
            throw missing(id);
        }
        try {
            return disk.open(file(id), StandardOpenOption.READ);
        } catch (NoSuchFileException e) {
            throw missing(id);
        }
    }

    static RondoException missing(ChunkId id) {
        return RondoException.retryable("no-such-chunk", "This node has no chunk " + id + ".");
    }

    ByteBuffer read(ChunkId id, long offset, int length) throws IOException {
        return reading(id, file -> ChunkFile.read(file, id, openRange(file, id, offset, length), offset, length));
    }

    private static ChunkFile.Footer openRange(FileChannel file, ChunkId id, long offset, int length)
            throws IOException {
        ChunkFile.Footer footer = ChunkFile.open(file, id);
        if (offset < 0 || length < 0 || length > footer.length() - offset) {
            throw RondoException.user(
                    "bad-range",
                    "The chunk " + id + " has " + footer.length() + " bytes, not " + length + " from " + offset
                            + " on.");
        }
        return footer;
    }

    BulkSource toSend(ChunkId id, long offset, int length, Runnable unreadable) throws IOException {
        FileChannel opened = openToRead(id);
        BulkSource source = null;
        try {
            source = reading(
                    id,
                    opened,
                    file -> ChunkFile.toSend(
                            file,
                            id,
                            openRange(file, id, offset, length),
                            offset,
                            length,
                            failure -> sendingFailed(id, failure, unreadable)));
            return source;
        } finally {
            if (!(source instanceof BulkSource.Blocks)) {
                opened.close();
            }
        }
    }

    private void sendingFailed(ChunkId id, IOException failure, Runnable unreadable) {
        if (DiskFailure.isDiskError(failure)) {
            markUnreadable(id, failure);
            unreadable.run();
        }
    }

    ChunkRequest.Stored verify(ChunkId id) throws IOException {
        return reading(id, channel -> {
            ChunkFile.Footer footer = ChunkFile.open(channel, id);
            for (long at = 0; at < footer.length(); at += WINDOW) {
                ChunkFile.read(channel, id, footer, at, (int) Math.min(WINDOW, footer.length() - at));
            }
            return new ChunkRequest.Stored(footer.length(), footer.crc());
        });
    }

    /** Keeps the file, which may be all that is left of the data; the chunk counts as missing. */
    private void setAside(ChunkId id) {
        deleteOrFail(id, () -> quarantine.add(file(id)));
    }

    void delete(ChunkId id) {
        deleteOrFail(id, () -> disk.delete(file(id)));
    }

    /** Removes a chunk. If that fails, the chunk is hidden and the volume has failed. */
    private void deleteOrFail(ChunkId id, Step step) {
        Path file = file(id);
        synchronized (lock) {
            if (!has(id)) {
                return;
            }
            long size = sizeOrZero(file);
            try {
                writing(step);
            } catch (IOException | RondoException e) {
                if (!(e instanceof IOException io && wasDeleted(io))) {
                    markFailed("a chunk could not be removed: " + e.getMessage());
                    hidden.add(id);
                }
            }
            index.remove(id, size);
            unforced.add(file.getParent());
        }
    }

    private long sizeOrZero(Path file) {
        try {
            return disk.size(file);
        } catch (IOException e) {
            LOG.debug("the length of {} could not be read", file, e);
            return 0;
        }
    }

    /** Hides a chunk that is now in another volume. */
    void hide(ChunkId id) {
        if (has(id)) {
            hidden.add(id);
            index.remove(id, sizeOrZero(file(id)));
        }
    }

    /** Shows a hidden chunk again, which has just been written. */
    void reveal(ChunkId id) {
        hidden.remove(id);
    }

    /** Makes deletions durable. Called by one thread only. */
    void forceDeletions() throws IOException {
        if (!hidden.isEmpty()) {
            throw new IOException("chunks could not be removed from " + root);
        }
        List<Path> directories;
        synchronized (lock) {
            directories = List.copyOf(unforced);
            unforced.clear();
        }
        for (Path directory : directories) {
            if (disk.isDirectory(directory) || !isMounted()) {
                forcing(() -> forceNames(directory));
            }
        }
    }

    Quarantine quarantine() {
        return quarantine;
    }
}
