package io.rondo.base.transfer;

import io.rondo.base.rpc.Caller;
import java.io.IOException;

/**
 * Serves bulk requests. A request is an encoded record of at most 64 KiB; the module that serves it defines its type.
 * Handlers run on threads that may block. Their {@link io.rondo.base.error.RondoException}s are sent to the peer.
 */
public interface BulkHandler {
    /** Returns the data for a read. */
    BulkSource read(byte[] request, Caller caller) throws IOException;

    /** Returns the sink for the data of a write. */
    BulkSink write(byte[] request, Caller caller) throws IOException;
}
