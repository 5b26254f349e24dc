package io.rondo.api.compress;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.Readable;
import io.rondo.api.io.Writable;
import java.io.IOException;

/**
 * A compression format.
 *
 * @deprecated see {@link io.rondo.api.compress}
 */
@Deprecated
public interface Compression {
    String name();

    /** The suffix of file names, with the dot. */
    String suffix();

    /** Whether slices of this file can be read separately. */
    boolean splittable(Readable file) throws IOException;

    /** The blocks from the first one that starts in or after the slice. Closing them does not close the file. */
    BlockSource blocks(Readable file, FileSlice slice) throws IOException;

    /** A file that compresses its input. Closing it closes {@code file}. */
    Writable compress(Writable file) throws IOException;
}
