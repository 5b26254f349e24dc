package io.rondo.base.transfer;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Receives the data of one write. Finish or abort ends it; an abort may follow a failed finish. */
public interface BulkSink {
    void accept(ByteBuffer bytes) throws IOException;

    /** Like {@link #accept(ByteBuffer)}, with the verified CRC32C of the bytes, for sinks that store it. */
    default void accept(ByteBuffer bytes, int crc) throws IOException {
        accept(bytes);
    }

    /**
     * Called when all bytes have arrived and their checksums were right. Returns the reply for the peer, at most 64
     * KiB.
     */
    byte[] finish() throws IOException;

    /** Called when the write has failed. Must not throw. */
    void abort();
}
