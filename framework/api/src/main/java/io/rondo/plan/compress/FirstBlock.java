package io.rondo.plan.compress;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import java.io.IOException;
import java.util.List;

/**
 * The block with which a file begins if it has a compression without a signature.
 *
 * @param bytes its length when decompressed
 */
record FirstBlock(String compression, int bytes) {
    /** A longer block is tried only so far. This is the buffer of Hadoop's codecs. */
    private static final int MAX_TRIED = 256 << 10;

    /** Enough of a file for that many bytes, however badly they compress. */
    static final int MAX_COMPRESSED = 3 * MAX_TRIED;

    /** Whether the beginning of a file gives the block's bytes, or fewer and then its regular end. */
    boolean decompresses(Decompression decoder, byte[] head, int length) {
        Head file = new Head(head, Math.min(length, MAX_COMPRESSED));
        byte[] block = new byte[Math.min(bytes, MAX_TRIED)];
        try (BlockSource source = decoder.blocks(file, new FileSlice("", "", 0, file.size, file.size, List.of()))) {
            source.nextBlock();
            int filled = 0;
            for (int read = 0; read >= 0 && filled < block.length; filled += Math.max(0, read)) {
                read = source.read(block, filled, block.length - filled);
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static final class Head implements InputFile {
        private final byte[] bytes;
        private final int size;

        Head(byte[] bytes, int size) {
            this.bytes = bytes;
            this.size = size;
        }

        @Override
        public long length() {
            return size;
        }

        @Override
        public int read(long position, byte[] target, int offset, int length) {
            if (position >= size) {
                return -1;
            }
            int count = (int) Math.min(length, size - position);
            System.arraycopy(bytes, (int) position, target, offset, count);
            return count;
        }

        @Override
        public void close() {}
    }
}
