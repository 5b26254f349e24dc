package io.rondo.cli;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.log.Warnings;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcClient;
import io.rondo.base.time.Clock;
import io.rondo.dfs.client.AddressProbe;
import io.rondo.dfs.client.CheckProtocol;
import io.rondo.dfs.client.CheckProtocol.Order;
import io.rondo.dfs.client.CheckProtocol.Port;
import io.rondo.dfs.client.CheckProtocol.Target;
import io.rondo.dfs.client.ClusterProtocol;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.client.SettingsAnnouncer;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.jobmaster.client.JobClient;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** One run of {@code bin/check}: gathers what the daemons and this process find. See {@link CheckProtocol}. */
final class ClusterCheck {
    private static final Duration CALL = Duration.ofSeconds(5);

    /** An order may wait for a daemon's next announcement, and its tries for their timeouts. */
    private static final Duration PATIENCE = SettingsAnnouncer.INTERVAL.plusSeconds(20);

    private static final Duration PAUSE = Duration.ofMillis(500);

    private final RemoteStore remote;
    private final PeerRole role;
    private final AddressProbe probe;
    private final Set<Address> masters = new LinkedHashSet<>();
    private final Set<Target> targets = new LinkedHashSet<>();
    private final CheckReport report = new CheckReport();

    /** @param time when it arrived, by this host's clock */
    private record Reply(CheckProtocol.Status status, long time) {}

    ClusterCheck(RemoteStore remote, PeerRole role, AddressProbe probe) {
        this.remote = remote;
        this.role = role;
        this.probe = probe;
    }

    CheckReport run() {
        remote.addresses().forEach(this::addMaster);
        try {
            ClusterProtocol.ClusterView view = remote.describe();
            view.masters().forEach(master -> addMaster(Address.parse(master)));
            view.storage().forEach(node -> targets.add(new Target(Port.STORAGE, node)));
        } catch (RondoException e) {
            // The tries of these addresses tell why, and a master without ZooKeeper can still pass a check on.
        }
        if (role == PeerRole.CLIENT) {
            ask(new Order("", List.of()));
        }
        Order order = new Order(UUID.randomUUID().toString(), List.copyOf(targets));
        CompletableFuture<CheckProtocol.Result> own = CompletableFuture.supplyAsync(
                () -> probe.run(order, role, ""), new DaemonThreads("check-here").atMost(1));
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (report.awaitsResults() && !masters.isEmpty() && System.nanoTime() - end < 0) {
            ask(order);
            LockSupport.parkNanos(report.awaitsResults() ? PAUSE.toNanos() : 0);
        }
        report.addOwn(own.join());
        if (role == PeerRole.CLIENT && !masters.isEmpty()) {
            askStore();
            if (report.hasLeader()) {
                askWorkers();
            }
        }
        return report;
    }

    private void askStore() {
        try {
            report.addStore((NamespaceReply.Ring) new NamespaceClient(List.copyOf(masters), remote.rpc(), PAUSE)
                    .call(new NamespaceRequest.DescribeRing(), CALL));
        } catch (RondoException e) {
            if (e.is(ErrorCode.JOURNAL_UNREADABLE)) { // the tries of the addresses explain other failures
                report.addStoreRefusal(e.getMessage());
            }
        }
    }

    private void askWorkers() {
        try {
            JobClient.connect(List.copyOf(masters), remote.rpc()).workers(CALL).stream()
                    .filter(worker -> worker.health() != null)
                    .forEach(worker -> report.addWorker(worker.worker(), worker.bulk(), worker.health()));
        } catch (RondoException e) {
            Warnings.notice("The workers' disks were not checked: " + e.getMessage());
        }
    }

    private void addMaster(Address master) {
        masters.add(master);
        targets.add(new Target(Port.MASTER, master.toString()));
    }

    /** A master that fails once is not asked again, so that the others get the order in time. */
    private void ask(Order order) {
        Map<Address, CompletableFuture<Reply>> calls = new LinkedHashMap<>();
        for (Address master : masters) {
            calls.put(
                    master,
                    remote.rpc()
                            .client(master)
                            .call(CheckProtocol.CHECK, order, CALL)
                            .thenApply(status -> new Reply(status, Clock.SYSTEM.millis())));
        }
        calls.forEach((master, call) -> {
            try {
                Reply reply = RpcClient.result(call);
                report.add(reply.status(), reply.time());
                targets.addAll(reply.status().targets());
            } catch (RondoException e) {
                if (e.is(ErrorCode.ACCESS_DENIED) || e.code().equals("too-many-checks")) {
                    throw e;
                }
                masters.remove(master);
            }
        });
    }
}
