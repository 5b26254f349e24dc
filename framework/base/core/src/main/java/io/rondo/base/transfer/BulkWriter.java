package io.rondo.base.transfer;

import java.io.IOException;

/** Writes data to a peer. Closing it without {@link #finish} aborts the write. */
public interface BulkWriter extends AutoCloseable {
    void write(byte[] bytes, int offset, int length) throws IOException;

    /**
     * Like {@link #write(byte[], int, int)}, for at most {@value #MAX_CHECKED} bytes with a known CRC32C. The
     * receiver verifies it.
     */
    void write(byte[] bytes, int offset, int length, int crc) throws IOException;

    int MAX_CHECKED = 64 << 10;

    /** Ends the write, and returns the peer's reply. */
    byte[] finish() throws IOException;

    /**
     * Stops waiting for a silent peer, so that the writing thread fails. May be called on any thread. The writing
     * thread must still close this writer.
     */
    default void giveUp() {}

    @Override
    void close();
}
