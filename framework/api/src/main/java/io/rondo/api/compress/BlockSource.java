package io.rondo.api.compress;

import java.io.Closeable;
import java.io.IOException;

/**
 * The blocks of a compressed file, each of which can be decompressed by itself.
 *
 * @deprecated see {@link io.rondo.api.compress}
 */
@Deprecated
public interface BlockSource extends Closeable {
    /** Goes to the next block. Returns its position in the compressed file, or -1 at the end. */
    long nextBlock() throws IOException;

    /** Decompresses at least one byte of the current block, or returns -1 at its end. */
    int read(byte[] target, int offset, int length) throws IOException;

    /** The position in the compressed file. */
    long position();
}
