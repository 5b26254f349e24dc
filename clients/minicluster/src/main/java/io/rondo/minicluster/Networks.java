package io.rondo.minicluster;

import io.rondo.api.Internal;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.InProcessNetwork;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.grpc.GrpcNetwork;
import io.rondo.base.security.Secrets;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.base.transfer.InProcessBulkNetwork;
import io.rondo.base.transfer.TcpBulkNetwork;
import java.util.Optional;
import java.util.function.Function;

/** The networks between the daemons of a minicluster, by role of the caller. */
public final class Networks implements AutoCloseable {
    private final Closer closer = new Closer();
    private final Function<PeerRole, RpcNetwork> rpcs;
    private final Function<PeerRole, BulkNetwork> bulks;
    private final Address bind;
    private Secrets secrets;
    private int masterPort;
    private boolean isolatesTasks;

    Networks(Function<PeerRole, RpcNetwork> rpcs, Function<PeerRole, BulkNetwork> bulks, Address bind) {
        this.rpcs = rpcs;
        this.bulks = bulks;
        this.bind = bind;
    }

    /** Calls within this process. */
    public static Networks inProcess() {
        InProcessNetwork rpc = new InProcessNetwork();
        InProcessBulkNetwork bulk = new InProcessBulkNetwork();
        Networks networks = new Networks(role -> rpc, role -> bulk, new Address(Address.IN_PROCESS, 0));
        networks.closer.add(rpc);
        networks.closer.add(bulk);
        return networks;
    }

    /** Calls over TCP; every listener checks its callers' secrets. */
    @Internal
    public static Networks tcp(String bindHost, Secrets secrets) {
        Networks networks = new Networks(
                role -> new GrpcNetwork(role, secrets),
                role -> new TcpBulkNetwork(role, secrets),
                new Address(bindHost, 0));
        networks.secrets = secrets;
        return networks;
    }

    /**
     * The same for a cluster that serves people's commands.
     *
     * @param masterPort of the first master; 0 for any
     * @param isolatesTasks whether all tasks call from processes of their own
     */
    static Networks tcp(String bindHost, Secrets secrets, int masterPort, boolean isolatesTasks) {
        Networks networks = tcp(bindHost, secrets);
        networks.masterPort = masterPort;
        networks.isolatesTasks = isolatesTasks;
        return networks;
    }

    boolean isolatesTasks() {
        return isolatesTasks;
    }

    /** What another process needs to call the daemons; empty if none can. */
    Optional<Secrets> secrets() {
        return Optional.ofNullable(secrets);
    }

    RpcNetwork calls(PeerRole role) {
        return closer.add(rpcs.apply(role));
    }

    BulkNetwork bulk(PeerRole role) {
        return closer.add(bulks.apply(role));
    }

    Address bind() {
        return bind;
    }

    Address bindOfMaster(int number) {
        return number == 0 ? new Address(bind.host(), masterPort) : bind;
    }

    String host() {
        return bind.host();
    }

    @Override
    public void close() {
        closer.close();
    }
}
