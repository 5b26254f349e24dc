package io.rondo.base.rpc;

import io.rondo.base.metrics.Monitored;
import java.util.List;
import java.util.Optional;

/**
 * The transport of RPC. {@code GrpcNetwork} uses gRPC over TCP and authenticates callers. {@code InProcessNetwork}
 * passes immutable records inside one JVM.
 */
public interface RpcNetwork extends AutoCloseable {
    /** Starts a server. Port 0 selects a free port. Without certificates, only loopback addresses are accepted. */
    RpcServer serve(Address bind, RpcServices services);

    RpcClient client(Address peer);

    /** The holder of the certificate that this network shows to its peers; empty without certificates. */
    default Optional<Principal> principal() {
        return Optional.empty();
    }

    @Override
    void close();

    /** What this network measures, such as the clocks of its peers. */
    default List<Monitored> monitored() {
        return List.of();
    }
}
