package io.rondo.api.io;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/** An open file, read at positions. For one thread. */
public interface InputFile extends Closeable {
    /** The number of bytes in the file. */
    long length();

    /**
     * Reads at least one byte into {@code target}.
     *
     * @param position the byte of the file to begin at
     * @param length the largest number of bytes to read, 1 or more
     * @return the number of bytes read, or -1 at or after the end of the file
     */
    int read(long position, byte[] target, int offset, int length) throws IOException;

    /**
     * Says that these ranges will be read side by side, each from its start to its end, after those of earlier calls.
     * A remote file then fetches them ahead, and little else. It is only a hint: any byte can still be read. A file
     * that is read from start to end needs none.
     */
    default void willRead(List<ByteRange> ranges) {}
}
