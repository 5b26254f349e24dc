package io.rondo.api.compress;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.Readable;
import java.io.IOException;

/**
 * The decompressed bytes of the blocks that start in a slice, and of those after them. They must be read in order.
 *
 * @deprecated see {@link io.rondo.api.compress}
 */
@Deprecated
public final class DecompressedSlice implements Readable {
    private final io.rondo.plan.compress.DecompressedSlice bytes;

    DecompressedSlice(String compression, InputFile file, FileSlice slice) throws IOException {
        bytes = new io.rondo.plan.compress.DecompressedSlice(
                io.rondo.plan.compress.Compressions.named(compression).orElseThrow(), file, slice);
    }

    /** The first possible position of a line of this slice. */
    public long firstLine() {
        return bytes.firstLine();
    }

    /** The end of this slice's positions. It is known at the latest when a byte after it has been read. */
    public long end() {
        return bytes.end();
    }

    /** The position in the compressed file. */
    public long compressedPosition() {
        return bytes.compressedPosition();
    }

    @Override
    public long length() {
        return bytes.length();
    }

    @Override
    public int read(long position, byte[] target, int offset, int length) throws IOException {
        return bytes.read(position, target, offset, length);
    }

    @Override
    public void close() throws IOException {
        bytes.close();
    }
}
