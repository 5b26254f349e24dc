package io.rondo.engine.executed.merge;

import io.rondo.engine.executed.segment.RefilledStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * Passes bytes from a writing to a reading thread, with a few blocks in between. Threads that wait can be interrupted.
 * If the writer fails, its exception is thrown to the reader unchanged.
 */
final class BlockPipe {
    private static final int BLOCK = 128 << 10;
    private static final int QUEUED_BLOCKS = 4;

    /** Largest memory of a pipe: the blocks in the queue, and one at each end. */
    static final long MEMORY = (QUEUED_BLOCKS + 2L) * BLOCK;

    private final BlockingQueue<Block> blocks = new ArrayBlockingQueue<>(QUEUED_BLOCKS);

    /** @param failure the exception that ended the writing, or null; an empty block without a failure is the end */
    private record Block(byte[] bytes, int length, Throwable failure) {}

    /** The writing thread's end. Closing it ends the stream. */
    OutputStream in() {
        return new OutputStream() {
            private byte[] block = new byte[BLOCK];
            private int filled;

            @Override
            public void write(int b) throws IOException {
                write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] source, int offset, int length) throws IOException {
                int from = offset;
                for (int left = length; left > 0; ) {
                    int count = Math.min(left, BLOCK - filled);
                    System.arraycopy(source, from, block, filled, count);
                    filled += count;
                    from += count;
                    left -= count;
                    if (filled == BLOCK) {
                        putBlock();
                    }
                }
            }

            private void putBlock() throws IOException {
                put(new Block(block, filled, null));
                block = new byte[BLOCK];
                filled = 0;
            }

            @Override
            public void close() throws IOException {
                if (filled > 0) {
                    putBlock();
                }
                put(new Block(block, 0, null));
            }
        };
    }

    /** Ends the stream with a failure. Called by the writing thread instead of closing. */
    void fail(Throwable failure) throws IOException {
        put(new Block(new byte[0], 0, Objects.requireNonNull(failure)));
    }

    private void put(Block block) throws IOException {
        try {
            blocks.put(block);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static IOException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return (IOException) new InterruptedIOException("a merge was interrupted").initCause(e);
    }

    /** The reading thread's end. */
    InputStream out() {
        return new RefilledStream() {
            private boolean ended;

            @Override
            protected boolean refill() throws IOException {
                if (ended) {
                    return false;
                }
                Block block;
                try {
                    block = blocks.take();
                } catch (InterruptedException e) {
                    throw interrupted(e);
                }
                refilled(block.bytes(), 0, block.length());
                ended = block.length() == 0;
                if (block.failure() != null) {
                    rethrow(block.failure());
                }
                return !ended;
            }
        };
    }

    private static void rethrow(Throwable failure) throws IOException {
        if (failure instanceof IOException io) {
            throw io;
        }
        if (failure instanceof RuntimeException unchecked) {
            throw unchecked;
        }
        if (failure instanceof Error error) {
            throw error;
        }
        throw new IOException(failure);
    }
}
