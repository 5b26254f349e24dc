package io.rondo.dfs.client;

import io.rondo.base.rpc.Address;
import io.rondo.base.transfer.BulkClient;
import io.rondo.base.transfer.BulkHandler;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.base.transfer.BulkServer;
import io.rondo.base.transfer.BulkWriter;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.protocol.ChunkRequest;
import io.rondo.dfs.protocol.ChunkToken;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/**
 * Adds chunk tokens to the requests of a client or task. Tokens for reading come with the reply that opens a file, so a
 * reader whose token is refused opens the file again. Tokens for writing are asked for here.
 */
final class TokenBulkNetwork implements BulkNetwork {
    private static final Wire<ChunkRequest> REQUEST = Wire.of(ChunkRequest.class);
    /**
     * A refused write must be sent again as a whole, so a token is used only while it is new. This also bounds the time
     * for which a writer shows the token of a former leader.
     */
    private static final long REUSE_MILLIS = 5_000;

    private final BulkNetwork network;
    private final NamespaceClient namespace;

    TokenBulkNetwork(BulkNetwork network, NamespaceClient namespace) {
        this.network = network;
        this.namespace = namespace;
    }

    @Override
    public BulkClient client(Address peer) {
        BulkClient client = network.client(peer);
        return new BulkClient() {
            @Override
            public InputStream read(byte[] request) throws IOException {
                return client.read(withToken(request));
            }

            @Override
            public InputStream read(byte[] request, Duration timeout) throws IOException {
                return client.read(withToken(request), timeout);
            }

            @Override
            public BulkWriter write(byte[] request) throws IOException {
                return client.write(withToken(request));
            }
        };
    }

    private byte[] withToken(byte[] encoded) {
        ChunkRequest request = REQUEST.decode(encoded);
        String writerId = request.id().writerId();
        boolean write = request instanceof ChunkRequest.Put;
        if (write
                && namespace
                        .tokens()
                        .find(writerId, true)
                        .filter(TokenBulkNetwork::isNew)
                        .isEmpty()) {
            namespace.call(new NamespaceRequest.GetWriteToken(writerId));
        }
        return namespace
                .tokens()
                .find(writerId, write)
                .map(token -> REQUEST.encode(new ChunkRequest.WithToken(token, request)))
                .orElse(encoded);
    }

    private static boolean isNew(ChunkToken token) {
        return Math.abs(token.expiry() - ChunkToken.LIFETIME.toMillis() - System.currentTimeMillis()) < REUSE_MILLIS;
    }

    @Override
    public BulkClient workerClient(Address peer) {
        return network.workerClient(peer);
    }

    @Override
    public BulkServer serve(Address bind, BulkHandler handler) {
        return network.serve(bind, handler);
    }

    @Override
    public void close() {
        network.close();
    }
}
