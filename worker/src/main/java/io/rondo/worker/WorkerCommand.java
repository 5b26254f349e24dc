package io.rondo.worker;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.transfer.TcpBulkNetwork;
import io.rondo.command.DaemonCommand;
import io.rondo.command.DaemonKind;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.client.SettingsAnnouncer;
import io.rondo.dfs.storage.Storages;
import io.rondo.worker.host.TaskProcesses;
import java.time.Duration;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code bin/worker}: runs a worker. It knows the masters' addresses, but not ZooKeeper's. */
public final class WorkerCommand extends DaemonCommand {
    public WorkerCommand() {
        super(
                DaemonKind.WORKER,
                "Runs a worker until stopped. At SIGTERM it finishes what runs and hands its map outputs over, for"
                        + " rondo.drain-timeout at most.");
    }

    public static void main(String[] args) {
        new WorkerCommand().start(args);
    }

    @Override
    protected Options options() {
        return super.options()
                .addOption(option("cluster", "ADDRESS", "host:port of the masters, separated by commas"))
                .addOption(option(
                        "scratch",
                        "DIR",
                        "the directory for map outputs and spills, which are deleted at the start and at the end; new or empty"
                                + " at first, used by no other daemon"));
    }

    @Override
    protected String serve(CommandLine line, Settings settings, Closer closer) {
        String cluster = settings.text(SettingKey.CLUSTER);
        if (cluster.isEmpty()) {
            throw new UsageException("Say where the masters are with --cluster host:port.", null);
        }
        RemoteStore remote = closer.add(RemoteStore.open(PeerRole.WORKER, cluster, settings));
        TcpBulkNetwork bulk = closer.add(new TcpBulkNetwork(PeerRole.WORKER, remote.secrets(), host()));
        WorkerSettings worker = WorkerSettings.of(
                        settings, "worker", directory(line, "scratch"), bind(line, settings), host(), 1)
                .with(TaskProcesses.of(settings, remote.addresses(), remote.secrets()));
        Worker started = Worker.start(
                worker, remote.rpc(), bulk, remote.addresses(), remote.store(), new Storages(remote.store()));
        Duration timeout = settings.duration(SettingKey.DRAIN_TIMEOUT);
        closer.add(() -> started.leave(timeout));
        closer.add(new SettingsAnnouncer(
                PeerRole.WORKER, worker.id() + "@" + host(), settings, remote.rpc(), remote::addresses));
        monitor(started.monitored());
        monitor(remote.rpc().monitored());
        return worker.id();
    }
}
