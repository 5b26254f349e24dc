package io.rondo.dfs.node.repair;

import io.rondo.base.disk.DiskOperations;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.time.Clock;
import io.rondo.dfs.chunk.ChunkFile;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.node.chunks.ChunkStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads all chunks regularly and slowly, to find damage while other replicas are good. Suspected chunks come first.
 * Damaged ones are moved to the quarantine and mended by {@link Repairer}.
 */
public final class Scrubber implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    private static final Duration PASS = Duration.ofDays(7);
    private static final long PAUSE_MILLIS = 60_000;
    private static final int MAX_SUSPECTS = 10_000;

    private final ChunkStore store;
    private final DiskOperations disk;
    private final Supplier<List<Path>> directories;
    private final Clock clock;
    private final Runnable damageFound;
    private final Throttle throttle;
    private final LinkedBlockingQueue<ChunkId> suspects = new LinkedBlockingQueue<>(MAX_SUSPECTS);
    private final Thread thread = new DaemonThreads("scrub").newThread(this::run);
    private final Object wake = new Object();
    private ScrubCursor cursor;
    /** Whether an administrator started this pass, which then runs at full speed. */
    private boolean fullSpeed;

    /**
     * @param directories returns the writable data directories of the node
     * @param damageFound called for each damaged chunk
     */
    public Scrubber(
            ChunkStore store,
            Supplier<List<Path>> directories,
            DiskOperations disk,
            Clock clock,
            long bytesPerSecond,
            Runnable damageFound) {
        this.store = store;
        this.disk = disk;
        this.directories = directories;
        this.clock = clock;
        this.damageFound = damageFound;
        this.throttle = new Throttle(bytesPerSecond);
        this.cursor = ScrubCursor.load(disk, cursorFile());
    }

    public void start() {
        thread.start();
    }

    /** Verifies a chunk before all others. */
    public void suspect(ChunkId chunk) {
        if (suspects.offer(chunk)) {
            synchronized (wake) {
                wake.notifyAll();
            }
        }
    }

    /** Verifies all chunks from the start at full speed. */
    public void scrubAll() {
        synchronized (wake) {
            cursor = ScrubCursor.START;
            fullSpeed = true;
            wake.notifyAll();
        }
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                boolean more = verifySuspects() | verifyDirectory();
                synchronized (wake) {
                    if (!more && suspects.isEmpty() && !fullSpeed) {
                        wake.wait(PAUSE_MILLIS);
                    }
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("scrubbing ends", e);
        }
    }

    private boolean verifySuspects() {
        boolean found = false;
        for (ChunkId chunk = suspects.poll(); chunk != null; chunk = suspects.poll()) {
            verify(chunk);
            found = true;
        }
        return found;
    }

    /** Verifies the next directory. Returns false if the next pass is not due yet. */
    private boolean verifyDirectory() {
        ScrubCursor at;
        boolean fast;
        synchronized (wake) {
            fast = fullSpeed;
            boolean begins = cursor.directory() == 0;
            if (begins && !fast && clock.millis() - cursor.begun() < PASS.toMillis()) {
                return false;
            }
            at = begins ? new ScrubCursor(0, clock.millis()) : cursor;
        }
        try {

            List<ChunkId> chunks = store.inDirectory(at.directory());
            for (ChunkId chunk : chunks) {
                verifySuspects();
                long bytes = verify(chunk);
                if (!fast) {
                    throttle.take(bytes);
                }
            }
            advance(at, chunks.isEmpty());
        } catch (IOException e) {
            LOG.warn("the directory {} of chunks cannot be verified: {}", at.directory(), e.toString());
            return false;
        }
        return true;
    }

    private void advance(ScrubCursor done, boolean empty) {
        int next = (done.directory() + 1) % store.directories();
        synchronized (wake) {
            if (cursor.directory() != done.directory()) {
                return; // a new pass was started meanwhile
            }
            cursor = new ScrubCursor(next, done.begun());
            fullSpeed &= next != 0;
        }
        if (!empty || next == 0) {
            save();
        }
    }

    /** The cursor is in the first writable directory. If it is lost, a pass starts again. */
    private Path cursorFile() {
        return directories.get().get(0).resolve("scrub");
    }

    private void save() {
        try {
            cursor.save(disk, cursorFile());
        } catch (IOException e) {
            LOG.warn("the progress of scrubbing cannot be stored: {}", e.toString());
        }
    }

    /** Verifies a chunk and returns the number of bytes read. */
    private long verify(ChunkId chunk) {
        try {
            return store.verify(chunk).length();
        } catch (ChunkFile.CorruptChunk e) {
            LOG.warn("{}; it was moved to the quarantine", e.getMessage());
            damageFound.run();
        } catch (RondoException e) {
            LOG.debug("{} was deleted meanwhile", chunk, e);
        } catch (IOException e) {
            LOG.warn("the chunk {} cannot be read: {}", chunk, e.toString());
        }
        return 0;
    }

    @Override
    public void close() {
        DaemonThreads.stop(thread);
    }
}
