package io.rondo.base.transfer;

import io.rondo.base.rpc.Address;

/** A running server of bulk requests. */
public interface BulkServer extends AutoCloseable {
    Address address();

    @Override
    void close();
}
