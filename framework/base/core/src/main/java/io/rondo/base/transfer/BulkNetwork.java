package io.rondo.base.transfer;

import io.rondo.base.rpc.Address;

/**
 * Transfers chunks and map output segments between processes, beside RPC. {@code TcpBulkNetwork} uses TCP with a
 * CRC32C for each frame, and authenticates callers as RPC does. {@code InProcessBulkNetwork} calls the handler
 * directly.
 */
public interface BulkNetwork extends AutoCloseable {
    BulkServer serve(Address bind, BulkHandler handler);

    BulkClient client(Address peer);

    @Override
    void close();
}
