package io.rondo.dfs.node;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.grpc.GrpcNetwork;
import io.rondo.base.security.AccessControl;
import io.rondo.base.security.RevocationExchange;
import io.rondo.base.security.Secrets;
import io.rondo.base.time.Clock;
import io.rondo.base.transfer.TcpBulkNetwork;
import io.rondo.command.DaemonCommand;
import io.rondo.command.DaemonKind;
import io.rondo.command.ExitCode;
import io.rondo.coordination.ClusterDescription;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.zookeeper.ZooKeeperCoordination;
import io.rondo.coordination.zookeeper.ZooKeeperSettings;
import io.rondo.dfs.client.SettingsAnnouncer;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code bin/storage}: runs a storage node, which is also a candidate for namespace leader. */
public final class StorageCommand extends DaemonCommand {
    public StorageCommand() {
        super(DaemonKind.STORAGE, "Runs a storage node until stopped.");
    }

    public static void main(String[] args) {
        new StorageCommand().start(args);
    }

    @Override
    protected Options options() {
        return super.options()
                .addOption(option(
                        "data",
                        "DIRS",
                        "the directory for its chunks, or several on different disks: new or empty at first, used by no other daemon, separated"
                                + " by commas"));
    }

    @Override
    protected String serve(CommandLine line, Settings settings, Closer closer) {
        StorageNodeSettings ofNode = StorageNodeSettings.of(
                settings,
                directories(line, "data"),
                bind(line, settings),
                host(),
                settings.number(SettingKey.REPLICATION));
        Secrets secrets = Secrets.ofDaemon(settings);
        if (!secrets.hasBundle()) { // before the wait for ZooKeeper
            Secrets.requireLoopback(settings.text(SettingKey.BIND));
        }
        AccessControl access = closer.add(AccessControl.of(PeerRole.STORAGE, secrets, settings));
        GrpcNetwork rpc = closer.add(new GrpcNetwork(PeerRole.STORAGE, secrets, host()));
        TcpBulkNetwork bulk = closer.add(new TcpBulkNetwork(PeerRole.STORAGE, secrets, host()));
        Coordination coordination = closer.add(ZooKeeperCoordination.await(ZooKeeperSettings.of(settings, secrets)));
        access.certificates()
                .ifPresent(own ->
                        closer.add(new RevocationExchange(own, rpc, () -> ClusterDescription.servers(coordination))));

        StorageNode node = closer.add(StorageNode.start(
                ofNode, rpc, bulk, coordination, access, settings.number(SettingKey.DATA_PORT), Clock.SYSTEM));
        node.ended().thenAccept(reason -> {
            System.err.println("The node stopped. " + reason.getMessage());
            System.exit(ExitCode.FAILED.number());
        });
        closer.add(new SettingsAnnouncer(
                PeerRole.STORAGE,
                node.address().toString(),
                settings,
                rpc,
                () -> ClusterDescription.masters(coordination)));
        monitor(node.monitored());
        monitor(rpc.monitored());
        return node.address().toString();
    }
}
