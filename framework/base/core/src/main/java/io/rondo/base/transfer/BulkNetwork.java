package io.rondo.base.transfer;

import io.rondo.base.rpc.Address;

/**
 * Transfers chunks and map output segments between processes, beside RPC. {@code TcpBulkNetwork} uses TCP with a
 * CRC32C for each frame, and authenticates callers as RPC does. {@code InProcessBulkNetwork} calls the handler
 * directly.
 */
public interface BulkNetwork extends AutoCloseable {
    BulkServer serve(Address bind, BulkHandler handler);

    /** A client of a server whose certificate names its host. */
    BulkClient client(Address peer);

    /** A client of a worker, which may show the certificate of a pool. Never for a storage node's address. */
    default BulkClient workerClient(Address peer) {
        return client(peer);
    }

    @Override
    void close();
}
