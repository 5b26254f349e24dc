package io.rondo.dfs.node.copy;

import io.rondo.base.disk.DiskOperations;
import io.rondo.dfs.node.chunks.ChunkStore;
import io.rondo.dfs.protocol.CopySegment;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.PeerProtocol;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's copy of the namespace, in one of its data directories. A new copy is written to {@code namespace/copy.new},
 * and replaces {@code namespace/copy} when its checkpoint is durable. It never replaces a copy of another cluster or of a
 * longer journal. After any failure, and after a restart, the node takes only a new copy. Thread-safe.
 */
public final class NamespaceCopy implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NamespaceCopy.class);
    private static final String WHOLE = "namespace/copy";
    private static final String UNFINISHED = "namespace/copy.new";

    /** How often a mark is written while the namespace does not change. */
    private static final long IDLE_MARK_MILLIS = 60_000;

    private final List<Path> directories;
    private final Supplier<List<Path>> writable;
    private final DiskOperations disk;
    private final boolean sync;

    /** Notified at each segment. It is never held during a write, so that a hanging disk holds up no waiter. */
    private final Object progress = new Object();

    private volatile CopySegment.Mark end;
    private volatile long currentAtNanos = System.nanoTime();
    private volatile long receivedAtNanos = currentAtNanos;

    /** Whether a write has failed since the last mark. */
    private volatile boolean failing;

    private long begunAtNanos;
    private CopyFile whole;

    /** The file that takes the next segment; null if only a new copy is accepted. */
    private CopyFile open;

    private long size;
    private long copy;
    private long nextIndex;

    /** Chooses the directory, so that a full or failing disk is passed over. */
    private int failures;

    private boolean closed;

    /** @param writable returns those of the directories that can be written at the moment */
    public NamespaceCopy(List<Path> directories, Supplier<List<Path>> writable, DiskOperations disk, boolean sync) {
        this.directories = directories;
        this.writable = writable;
        this.disk = disk;
        this.sync = sync;
        verify();
    }

    /** Reads the copy from the disks, and returns the mark up to which it is whole. A damaged copy is then sent again. */
    public synchronized Optional<CopySegment.Mark> verify() {
        CopySegment.Mark newest = null;
        whole = null;
        for (Path directory : directories) {
            CopyFile file = new CopyFile(directory.resolve(WHOLE), disk);
            try {
                CopySegment.Mark mark = disk.exists(file.path()) ? file.lastMark() : null;
                if (mark != null && (newest == null || mark.position() > newest.position())) {
                    newest = mark;
                    whole = file;
                }
            } catch (IOException e) {
                LOG.warn("The copy of the namespace in {} cannot be read: {}", file.path(), e.toString());
            }
        }
        if (!Objects.equals(newest, end)) {
            open = null;
        }
        end = newest;
        return end();
    }

    /** The last mark that is durable. */
    public Optional<CopySegment.Mark> end() {
        return Optional.ofNullable(end);
    }

    /** The time since the copy was last current, or since the node's start. */
    public long lagMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - currentAtNanos);
    }

    /**
     * Waits until the copy has this many records. Gives up if no segment arrives for ten seconds, or if the copy cannot
     * be written, since a full disk needs deletions.
     */
    public void await(long position) throws InterruptedException {
        long begun = System.nanoTime();
        synchronized (progress) {
            while (end().filter(mark -> mark.position() >= position).isEmpty()) {
                long now = System.nanoTime();
                long silence = TimeUnit.NANOSECONDS.toMillis(Math.min(now - begun, now - receivedAtNanos));
                long left = NamespaceRequest.NodeHealth.MAX_COPY_LAG_MILLIS - silence;
                if (left <= 0 || failing) {
                    return;
                }
                progress.wait(left);
            }
        }
    }

    public synchronized void append(CopySegment segment) throws IOException {
        if (closed
                || (segment.index() != 0 && (open == null || segment.copy() != copy || segment.index() != nextIndex))) {
            throw new IOException("the segment does not continue this node's copy");
        }
        try {
            if (segment.index() == 0) {
                begin(segment.copy());
            } else if (disk.size(open.path()) != size) {
                throw new IOException(open.path() + " was changed by something other than this node");
            }
            long currentAt = open.equals(whole) ? System.nanoTime() : begunAtNanos;
            write(segment);
            nextIndex = segment.index() + 1;
            if (segment.mark() != null) {
                currentAtNanos = currentAt;
                failing = false;
            }
        } catch (IOException e) {
            open = null;
            failing = true;
            failures++;
            deleteAll(UNFINISHED);
            throw e;
        } finally {
            synchronized (progress) {
                receivedAtNanos = System.nanoTime();
                progress.notifyAll();
            }
        }
    }

    private void begin(long id) throws IOException {
        deleteAll(UNFINISHED);
        List<Path> candidates = writable.get();
        Path root = candidates.get(Math.floorMod(failures, candidates.size()));
        open = new CopyFile(root.resolve(UNFINISHED), disk);
        size = 0;
        copy = id;
        begunAtNanos = System.nanoTime();
        disk.makePrivateDirectory(open.path().getParent());
        force(root);
    }

    private void write(CopySegment segment) throws IOException {
        CopySegment.Mark mark = segment.mark();
        if (mark != null && end != null) {
            if (!mark.cluster().equals(end.cluster()) || mark.position() < end.position()) {
                throw new IOException("this node has a copy of a longer journal, or of another cluster");
            }
            if (open.equals(whole)
                    && mark.position() == end.position()
                    && mark.time() - end.time() < IDLE_MARK_MILLIS) {
                return;
            }
        }
        if (segment.checkpoint().length > 0
                && disk.usableSpace(open.path().getParent()) < ChunkStore.MIN_WORKING_BYTES) {
            throw new IOException("the disk of " + open.path() + " is full");
        }
        size = open.append(size, segment, sync && mark != null);
        if (mark == null) {
            return;
        }
        if (!open.equals(whole)) {
            Path directory = open.path().getParent();
            Path target = directory.resolveSibling(WHOLE);
            disk.rename(open.path(), target);
            force(directory);
            whole = new CopyFile(target, disk);
            open = whole;
            deleteAll(WHOLE);
        }
        end = mark;
    }

    private void force(Path directory) throws IOException {
        if (sync) {
            disk.forceDirectory(directory);
        }
    }

    /** Deletes the files of this name in all directories, except the present copy. */
    private void deleteAll(String name) {
        for (Path directory : directories) {
            Path file = directory.resolve(name);
            try {
                if (whole == null || !whole.path().equals(file)) {
                    disk.deleteIfExists(file);
                }
            } catch (IOException e) {
                LOG.debug("{} cannot be deleted", file, e);
            }
        }
    }

    public synchronized PeerProtocol.CopyPage read(long offset) throws IOException {
        return whole == null ? new PeerProtocol.CopyPage(List.of(), offset) : whole.read(offset);
    }

    /** Deletes the copy if it is of this cluster, which the node leaves. */
    public synchronized void discard(String cluster) {
        if (end != null && end.cluster().equals(cluster)) {
            end = null;
            whole = null;
            open = null;
            deleteAll(WHOLE);
        }
    }

    /** Nothing is written afterwards. */
    @Override
    public synchronized void close() {
        closed = true;
    }
}
