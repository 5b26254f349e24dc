package io.rondo.base.transfer;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** The bytes of one connection, with blocking calls. For one thread, but any thread may close it. */
interface Link extends Closeable {
    /** Sets the time that the calls from now on may take together. After it they throw a SocketTimeoutException. */
    void allow(int millis);

    /** Waits until there is something to read, without holding a buffer. */
    void awaitInput() throws IOException;

    /** Reads at least one byte. Throws an EOFException if the peer has closed the connection. */
    void read(ByteBuffer target) throws IOException;

    /** Writes all remaining bytes. */
    void write(ByteBuffer source) throws IOException;

    /** Writes a range of a file. Throws an EOFException if the file is shorter. */
    void transfer(FileChannel file, long offset, int length) throws IOException;

    /** Releases the empty buffers between two exchanges. */
    default void releaseBuffers() {}
}
