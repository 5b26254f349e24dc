package io.rondo.command;

import io.rondo.base.rpc.PeerRole;
import io.rondo.base.security.Bundle;
import io.rondo.base.security.Certificates;
import io.rondo.base.security.Secrets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The kinds of daemons. Each has ten ports for metrics, so that several of a kind can share a host. */
public enum DaemonKind {
    JOBMASTER(7400),
    STORAGE(7410),
    WORKER(7420),
    ZOOKEEPER(7430),
    WEB(7440),
    MINICLUSTER(7450);

    private static final int PORTS = 10;

    private final int firstPort;

    DaemonKind(int firstPort) {
        this.firstPort = firstPort;
    }

    /** The name of its command. */
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The ports to try in turn. The last one means any, since no daemon should fail for a port that nobody chose. */
    List<Integer> metricsPorts() {
        return IntStream.concat(IntStream.range(firstPort, firstPort + PORTS), IntStream.of(0))
                .boxed()
                .toList();
    }

    /** The certificate of its port for metrics; empty on a cluster without certificates. */
    Optional<Certificates> certificates(Supplier<Secrets> secrets) {
        return switch (this) {
            case JOBMASTER -> secrets.get().certificates(PeerRole.MASTER);
            case STORAGE -> secrets.get().certificates(PeerRole.STORAGE);
            case WORKER -> secrets.get().certificates(PeerRole.WORKER);
            case WEB -> secrets.get().certificates(PeerRole.WEB);
            case ZOOKEEPER -> secrets.get().zooKeeperBundle().map(DaemonKind::trustingPeople);
            case MINICLUSTER -> Optional.empty();
        };
    }

    /** People have no certificate of ZooKeeper's authority, and Prometheus must not get one. */
    private static Certificates trustingPeople(Bundle zooKeeper) {
        Path key = zooKeeper.key();
        return Certificates.load(
                new Bundle(key, key.resolveSibling(Bundle.AUTHORITY), key.resolveSibling(Bundle.REVOKED)));
    }
}
