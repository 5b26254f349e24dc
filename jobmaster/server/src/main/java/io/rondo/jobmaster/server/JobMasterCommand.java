package io.rondo.jobmaster.server;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.grpc.GrpcNetwork;
import io.rondo.base.security.AccessControl;
import io.rondo.base.security.RevocationExchange;
import io.rondo.base.security.Secrets;
import io.rondo.base.transfer.TcpBulkNetwork;
import io.rondo.command.DaemonCommand;
import io.rondo.command.DaemonKind;
import io.rondo.coordination.ClusterDescription;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.zookeeper.ZooKeeperCoordination;
import io.rondo.coordination.zookeeper.ZooKeeperSettings;
import io.rondo.dfs.client.RondoFileStore;
import io.rondo.dfs.client.SettingsAnnouncer;
import io.rondo.dfs.client.StoreSettings;
import io.rondo.dfs.protocol.UserIdentity;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.commons.cli.CommandLine;

/** {@code bin/jobmaster}: runs a jobmaster, which leads or stands by. */
public final class JobMasterCommand extends DaemonCommand {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    public JobMasterCommand() {
        super(DaemonKind.JOBMASTER, "Runs a jobmaster, leading or standing by, until stopped.");
    }

    public static void main(String[] args) {
        new JobMasterCommand().start(args);
    }

    @Override
    protected String serve(CommandLine line, Settings settings, Closer closer) {
        String id =
                String.format(Locale.ROOT, "m%08x", ThreadLocalRandom.current().nextInt());
        JobMasterSettings ofMaster = JobMasterSettings.of(settings, id, bind(line, settings), host());
        Secrets secrets = Secrets.ofDaemon(settings);
        if (!secrets.hasBundle()) { // before the wait for ZooKeeper
            Secrets.requireLoopback(settings.text(SettingKey.BIND));
        }
        AccessControl access = closer.add(AccessControl.of(PeerRole.MASTER, secrets, settings));
        GrpcNetwork rpc = closer.add(new GrpcNetwork(PeerRole.MASTER, secrets, host()));
        TcpBulkNetwork bulk = closer.add(new TcpBulkNetwork(PeerRole.MASTER, secrets));
        Coordination coordination = closer.add(ZooKeeperCoordination.await(ZooKeeperSettings.of(settings, secrets)));
        access.certificates()
                .ifPresent(own ->
                        closer.add(new RevocationExchange(own, rpc, () -> ClusterDescription.servers(coordination))));
        RondoFileStore store = closer.add(RondoFileStore.connect(
                AnnouncedNodes.await(coordination),
                rpc,
                bulk,
                new StoreSettings(
                        settings.number(SettingKey.REPLICATION),
                        settings.number(SettingKey.WRITE_QUORUM),
                        settings.bytes(SettingKey.CHUNK_SIZE),
                        TIMEOUT),
                access.certificates().isPresent() ? UserIdentity.ENGINE : UserIdentity.ofProcess()));
        JobMaster master = closer.add(JobMaster.start(ofMaster, rpc, coordination, store, store.snapshots(), access));
        closer.add(new SettingsAnnouncer(
                PeerRole.MASTER,
                master.address().toString(),
                settings,
                rpc,
                () -> ClusterDescription.masters(coordination)));
        monitor(master.monitored());
        monitor(rpc.monitored());
        return master.address().toString();
    }
}
