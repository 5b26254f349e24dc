package io.rondo.base.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/** Sends bulk requests to one peer. Thread-safe. Calls block; a timeout limits each wait for progress. */
public interface BulkClient {
    /**
     * Opens a read. The stream verifies checksums. It throws IOException if one is wrong or the peer closes the
     * connection.
     */
    InputStream read(byte[] request) throws IOException;

    /**
     * Like {@link #read(byte[])}, for callers that can ask another peer. Throws SocketTimeoutException if the reply
     * does not begin within {@code timeout}. An in-process implementation may ignore the timeout.
     */
    default InputStream read(byte[] request, Duration timeout) throws IOException {
        return read(request);
    }

    /** Opens a write. */
    BulkWriter write(byte[] request) throws IOException;
}
