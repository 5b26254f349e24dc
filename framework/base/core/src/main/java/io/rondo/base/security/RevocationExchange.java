package io.rondo.base.security;

import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.lifecycle.RepeatedTask;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.RpcServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Spreads the revocation list by gossip: two processes show each other their lists, and both keep the later one. The
 * authority has signed it, so anybody may carry it, and neither a leader nor ZooKeeper is needed.
 *
 * <p>So the authority never runs as a service. For a like reason each master and storage node resolves groups itself:
 * administrators can then kill jobs while the store is down.
 */
public final class RevocationExchange implements AutoCloseable {
    public static final RpcMethod<Revocations, Revocations> EXCHANGE =
            new RpcMethod<>("cluster/revocations", Revocations.class, Revocations.class, Set.of(PeerRole.values()));

    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final int PEERS_PER_ROUND = 5;

    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("revocations"));

    /** @param list as PEM; empty if the sender has none */
    public record Revocations(String list) {
        public Revocations {
            list = Objects.requireNonNullElse(list, "");
        }
    }

    /** Exchanges lists with some of the peers, now and every ten seconds. */
    public RevocationExchange(Certificates own, RpcNetwork network, Supplier<List<Address>> peers) {
        Runnable round = () -> {
            List<Address> all = new ArrayList<>(peers.get());
            Collections.shuffle(all);
            all.stream().limit(PEERS_PER_ROUND).forEach(peer -> exchange(own, network, peer));
        };
        timer.scheduleWithFixedDelay(RepeatedTask.loggingFailures(round), 0, INTERVAL.toSeconds(), TimeUnit.SECONDS);
    }

    /** A failure is ignored, since the next round follows. */
    private static void exchange(Certificates own, RpcNetwork network, Address peer) {
        network.client(peer)
                .call(EXCHANGE, new Revocations(own.current().text().revocations()), INTERVAL)
                .thenAccept(theirs -> own.offerRevocations(theirs.list()));
    }

    static void serve(RpcServices services, Certificates own, AuditLog audit) {
        services.on(EXCHANGE, (theirs, caller) -> {
            String before = own.current().text().revocations();
            String after = own.offerRevocations(theirs.list());
            if (!after.equals(before)) {
                audit.record(caller, "UpdateRevocations", List.of(), null);
            }
            return CompletableFuture.completedFuture(new Revocations(after));
        });
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
