package io.rondo.plan.compress;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import java.io.IOException;

/**
 * The decompressed bytes of the blocks that start in a slice, and of the blocks after them, as one sequence that is
 * read in order.
 *
 * <p>A slice owns the lines that start after the first byte of its decompressed blocks, and the line that starts right
 * after its last block. The slice at the start of the file also owns the line at byte 0. So a slice need not know how
 * the block before it ends, and each line is read exactly once, even if a slice has no block.
 *
 * <p>Positions count decompressed bytes from {@link #begin}, which is the slice's start times 2^24. No supported format
 * expands data by a larger factor, so positions ascend through the file and are unique.
 */
public final class DecompressedSlice implements InputFile {
    private static final int SHIFT = 24;

    private final InputFile file;
    private final FileSlice slice;
    private final BlockSource blocks;
    private final long begin;
    private long position;
    private long end = Long.MAX_VALUE;
    private boolean inBlock;

    public DecompressedSlice(Decompression compression, InputFile file, FileSlice slice) throws IOException {
        this.file = file;
        this.slice = slice;
        this.blocks = new ReadAhead(compression.blocks(file, slice), slice.start() + slice.length());
        this.begin = slice.start() << SHIFT;
        this.position = begin;
    }

    /** The first possible position of a line of this slice. */
    public long firstLine() {
        return begin == 0 ? 0 : begin + 1;
    }

    /** The end of this slice's positions. It is known at the latest when a byte after it has been read. */
    public long end() {
        return end;
    }

    /** The position in the compressed file. */
    public long compressedPosition() {
        return blocks.position();
    }

    @Override
    public long length() {
        return Long.MAX_VALUE;
    }

    @Override
    public int read(long at, byte[] target, int offset, int length) throws IOException {
        if (at != position) {
            throw new IllegalStateException("compressed files are read in order: " + at + " after " + position);
        }
        while (true) {
            int read = inBlock ? blocks.read(target, offset, length) : -1;
            if (read > 0) {
                position += read;
                return read;
            }
            long next = blocks.nextBlock();
            if ((next < 0 || next >= slice.start() + slice.length()) && end == Long.MAX_VALUE) {
                end = position + 1;
            }
            if (next < 0) {
                inBlock = false;
                return -1;
            }
            inBlock = true;
        }
    }

    @Override
    public void close() throws IOException {
        try (file) {
            blocks.close();
        }
    }
}
