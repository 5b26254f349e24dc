package io.rondo.base.transfer;

import io.rondo.base.checksum.Crc32c;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** Reads {@link BulkSource.Blocks} in this process. Each block is verified before any of its bytes are returned. */
final class BlocksStream extends InputStream {
    private final BulkSource.Blocks blocks;
    private ByteBuffer current;
    /** The index of the next block. The bytes after the blocks count as one more. */
    private int next;

    BlocksStream(BulkSource.Blocks blocks) {
        this.blocks = blocks;
        this.current = blocks.before().duplicate();
    }

    @Override
    public int read() throws IOException {
        return hasMore() ? current.get() & 0xFF : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!hasMore()) {
            return -1;
        }
        int count = Math.min(length, current.remaining());
        current.get(target, offset, count);
        return count;
    }

    /** Returns false at the end. */
    private boolean hasMore() throws IOException {
        while (!current.hasRemaining() && next <= blocks.crcs().length) {
            current = next < blocks.crcs().length ? block(next) : blocks.after().duplicate();
            next++;
        }
        return current.hasRemaining();
    }

    private ByteBuffer block(int number) throws IOException {
        ByteBuffer block = ByteBuffer.allocate(blocks.size());
        long at = blocks.offset() + (long) number * blocks.size();
        try {
            while (block.hasRemaining()) {
                if (blocks.file().read(block, at + block.position()) < 0) {
                    throw new EOFException("a file ended early");
                }
            }
        } catch (IOException e) {
            blocks.failed().accept(e);
            throw e;
        }
        if (Crc32c.of(block.flip()) != blocks.crcs()[number]) {
            throw new ChecksumMismatch("the block at byte " + at + " of a file is damaged");
        }
        return block;
    }

    @Override
    public void close() throws IOException {
        blocks.close();
    }
}
