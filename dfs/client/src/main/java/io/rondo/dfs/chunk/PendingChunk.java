package io.rondo.dfs.chunk;

import io.rondo.base.checksum.Crc32c;
import io.rondo.dfs.model.ChunkId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The bytes of a chunk that is being written. They are sent while more are added, and are kept until the chunk is
 * acknowledged, as it may have to be sent again. One thread adds bytes; senders wait for complete blocks.
 */
public final class PendingChunk {
    private static final int BLOCK = ChunkFile.BLOCK;
    /** Senders are woken once for this many blocks. */
    private static final int BLOCKS_PER_WAKE = 4;

    /** So that one request can name them all. Earlier ones are left to the sweep of orphans. */
    private static final int MAX_STRAYS = 5_000;

    /** Each has the size of a block. Kept for the next chunk. */
    private final List<byte[]> blocks = new ArrayList<>();

    /** Used only by the thread that adds bytes. Kept for the next chunk. */
    private final Deque<ChunkId> strays = new ArrayDeque<>();

    private ChunkChecksums sums = new ChunkChecksums();
    /** Used only by the thread that adds bytes. */
    private int length;

    private int available;
    private boolean ended;
    private boolean abandoned;

    /** Thrown to a sender if no bytes were added for too long. */
    static final class IdleTimeout extends IOException {
        private static final long serialVersionUID = 1L;

        IdleTimeout() {
            super("the writer was idle for too long");
        }
    }

    /** A chunk whose bytes are all there. */
    static PendingChunk of(byte[] bytes, int length) {
        PendingChunk body = new PendingChunk();
        body.add(bytes, 0, length);
        return body;
    }

    /** Appends bytes. */
    public void add(byte[] source, int offset, int count) {
        reopen();
        int at = offset;
        int end = offset + count;
        while (at < end) {
            int inBlock = length % BLOCK;
            int block = length / BLOCK;
            if (block == blocks.size()) {
                synchronized (this) {
                    blocks.add(new byte[BLOCK]);
                }
            }
            int part = Math.min(end - at, BLOCK - inBlock);
            System.arraycopy(source, at, blocks.get(block), inBlock, part);
            length += part;
            at += part;
            if (length % BLOCK == 0) {
                complete(block, BLOCK);
            }
        }
    }

    /** Allows further bytes after {@link #end}, if sending has failed. */
    private synchronized void reopen() {
        if (ended) {
            ended = false;
            sums = new ChunkChecksums();
            available = length / BLOCK * BLOCK;
            for (int block = 0; block < length / BLOCK; block++) {
                sums.add(ByteBuffer.wrap(blocks.get(block)));
            }
        }
    }

    private void complete(int block, int count) {
        int crc = Crc32c.of(blocks.get(block), 0, count);
        synchronized (this) {
            sums.add(ByteBuffer.wrap(blocks.get(block), 0, count), crc);
            if ((block + 1) % BLOCKS_PER_WAKE == 0) {
                available = length;
                notifyAll();
            }
        }
    }

    /** The number of bytes added so far. */
    public int length() {
        return length;
    }

    /** Whether there are enough bytes to start sending before the chunk is complete. */
    public boolean isReadyToSend() {
        return length >= BLOCKS_PER_WAKE * BLOCK;
    }

    /** Ends the chunk: no more bytes follow. */
    void end() {
        synchronized (this) {
            if (ended) {
                return;
            }
        }
        if (length % BLOCK > 0) {
            complete(length / BLOCK, length % BLOCK);
        }
        synchronized (this) {
            sums.end();
            available = length;
            ended = true;
            notifyAll();
        }
    }

    /** Notes a try that too few nodes have stored. */
    void addStray(ChunkId id) {
        if (strays.size() == MAX_STRAYS) {
            strays.removeFirst();
        }
        strays.addLast(id);
    }

    /** The failed tries, also of earlier chunks, that have left a replica on some node. */
    public List<ChunkId> strays() {
        return List.copyOf(strays);
    }

    /** Stops the senders, so that the chunk is not stored. */
    public synchronized void abandon() {
        abandoned = true;
        notifyAll();
    }

    /** Makes this empty, for the next chunk. No sender may be running. */
    public synchronized void clear() {
        sums = new ChunkChecksums();
        length = 0;
        available = 0;
        ended = false;
        abandoned = false;
    }

    /** The CRC32C of the chunk, which must have ended. */
    synchronized int crc() {
        return sums.whole();
    }

    record Block(byte[] bytes, int length, int crc) {}

    /**
     * Waits for a block; returns null after the last one. Throws {@link IdleTimeout} if the block is not complete in
     * time.
     */
    synchronized Block await(int number, long idleMillis) throws IOException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(idleMillis);
        while (!abandoned && !ended && available < (number + 1) * BLOCK) {
            long left = end - System.nanoTime();
            if (left <= 0) {
                throw new IdleTimeout();
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, Math.max(left, 1_000_000));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted while a chunk was sent", e);
            }
        }
        if (abandoned) {
            throw new IOException("the writer abandoned the chunk");
        }
        int from = number * BLOCK;
        return from >= available
                ? null
                : new Block(blocks.get(number), Math.min(BLOCK, available - from), sums.ofBlock(number));
    }
}
