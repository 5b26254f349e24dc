package io.rondo.jobmaster.server;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcServices;
import io.rondo.base.time.Clock;
import io.rondo.coordination.Membership.Member;
import io.rondo.dfs.client.CheckProtocol;
import io.rondo.dfs.client.CheckProtocol.Daemon;
import io.rondo.dfs.client.CheckProtocol.Port;
import io.rondo.dfs.client.CheckProtocol.Target;
import io.rondo.dfs.client.ClusterProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** What every master serves about the daemons, leading or not: their settings, and checks of their addresses. */
final class DaemonServices {
    private final SettingsBoard settings = new SettingsBoard(System::nanoTime);
    private final CheckBoard checks = new CheckBoard(Clock.SYSTEM);
    private final Supplier<List<Member>> members;
    private final WorkerAddresses workers;
    private final BooleanSupplier leads;

    DaemonServices(Supplier<List<Member>> members, WorkerAddresses workers, BooleanSupplier leads) {
        this.members = members;
        this.workers = workers;
        this.leads = leads;
    }

    RpcServices addTo(RpcServices services) {
        return services.on(ClusterProtocol.ANNOUNCE_SETTINGS, this::announce)
                .on(
                        ClusterProtocol.SETTINGS,
                        (request, caller) -> completedFuture(new ClusterProtocol.AnnouncedSettings(settings.all())))
                .on(ClusterProtocol.PAGES, (request, caller) -> completedFuture(settings.pages(caller)))
                .on(CheckProtocol.CHECK, (order, caller) -> completedFuture(status(checks.order(order))))
                .on(CheckProtocol.REPORT, (result, caller) -> {
                    checks.take(result, caller);
                    return completedFuture(new CheckProtocol.Taken());
                })
                .on(
                        WorkerProtocol.CALLERS,
                        (request, caller) -> completedFuture(new WorkerProtocol.Callers(workers.millisAgo())));
    }

    private CompletableFuture<ClusterProtocol.Noted> announce(ClusterProtocol.DaemonSettings announced, Caller caller) {
        settings.note(announced, caller);
        boolean stops = announced.values().isEmpty();
        return stops
                ? completedFuture(new ClusterProtocol.Noted())
                : checks.await().thenApply(ClusterProtocol.Noted::new);
    }

    private CheckProtocol.Status status(List<CheckProtocol.Received> results) {
        List<Target> targets = new ArrayList<>();
        for (Member member : members.get()) {
            if (member.kind().equals(Member.MASTER)) {
                targets.add(new Target(Port.MASTER, member.rpc()));
            } else {
                targets.add(new Target(Port.STORAGE, member.rpc()));
                targets.add(new Target(Port.STORAGE_DATA, member.bulk()));
            }
        }
        workers.addresses().forEach(address -> targets.add(new Target(Port.SHUFFLE, address)));
        List<Daemon> daemons = settings.all().stream()
                .map(one -> new Daemon(one.role(), one.name()))
                .toList();
        daemons.stream()
                .filter(daemon -> daemon.role() == PeerRole.WEB)
                .forEach(web -> targets.add(new Target(Port.WEB, web.name())));
        targets.removeIf(target -> target.address().startsWith(Address.IN_PROCESS + ":"));
        return new CheckProtocol.Status(targets, daemons, results, leads.getAsBoolean(), Clock.SYSTEM.millis());
    }
}
