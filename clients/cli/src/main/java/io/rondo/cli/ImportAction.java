package io.rondo.cli;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.grpc.GrpcNetwork;
import io.rondo.base.security.Secrets;
import io.rondo.base.text.JsonObject;
import io.rondo.base.transfer.TcpBulkNetwork;
import io.rondo.command.Command.UsageException;
import io.rondo.command.Printout;
import io.rondo.command.SettingOptions;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.zookeeper.ZooKeeperCoordination;
import io.rondo.coordination.zookeeper.ZooKeeperSettings;
import io.rondo.dfs.namespace.NamespaceImport;
import io.rondo.dfs.namespace.NamespaceRestore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/**
 * {@code bin/ring restore} and {@code import}: restore a namespace. They write to ZooKeeper directly, since there may be
 * no namespace leader.
 */
final class ImportAction {
    private static final String WITHOUT = "without";
    private static final String REPLACE = "replace";
    private static final String ACCEPT = "accept";

    private ImportAction() {}

    /** Time for storage nodes to reach ZooKeeper again, which has usually just been started. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    static Options addTo(Options options) {
        return options.addOption(Option.builder()
                        .longOpt(WITHOUT)
                        .hasArg()
                        .argName("NODE")
                        .desc("with restore or import: a storage node that is gone for good; may be given again")
                        .get())
                .addOption(Option.builder()
                        .longOpt(REPLACE)
                        .desc("with restore or import: gives up the namespace that the store serves now")
                        .get())
                .addOption(Option.builder()
                        .longOpt(ACCEPT)
                        .hasArg()
                        .argName("CODE")
                        .desc("with import: " + NamespaceImport.INCOMPLETE + " goes on although data is gone")
                        .get());
    }

    /** @param arguments the file of an export, or none for the storage nodes' copies */
    static Printout run(CommandLine line, List<String> arguments) {
        if (line.hasOption(ACCEPT) && !line.getOptionValue(ACCEPT).equals(NamespaceImport.INCOMPLETE)) {
            throw new UsageException("--accept takes only " + NamespaceImport.INCOMPLETE + ".", null);
        }
        Settings settings = SettingOptions.with(SettingOptions.given(line));
        Set<String> without = line.hasOption(WITHOUT) ? Set.copyOf(List.of(line.getOptionValues(WITHOUT))) : Set.of();
        int quorum = settings.number(SettingKey.WRITE_QUORUM);
        Secrets secrets = Secrets.ofDaemon(settings);
        try (Coordination coordination = ZooKeeperCoordination.connect(ZooKeeperSettings.of(settings, secrets));
                GrpcNetwork rpc = new GrpcNetwork(PeerRole.STORAGE, secrets);
                TcpBulkNetwork bulk = new TcpBulkNetwork(PeerRole.STORAGE, secrets)) {
            if (arguments.isEmpty()) {
                NamespaceRestore.Restored restored = new NamespaceRestore(coordination, rpc, bulk, quorum, TIMEOUT)
                        .run(without::contains, line.hasOption(REPLACE));
                return Printout.done(
                        restored.describe(),
                        new JsonObject()
                                .with("files", restored.files())
                                .with("time", restored.moment().toEpochMilli())
                                .with("node", restored.source())
                                .with("silentNodes", restored.without()));
            }
            long files = new NamespaceImport(coordination, rpc, bulk, quorum, TIMEOUT)
                    .run(new NamespaceImport.Options(
                            Path.of(arguments.get(0)), without, line.hasOption(REPLACE), line.hasOption(ACCEPT)));
            return Printout.done(
                    "The store serves the exported namespace with " + files
                            + " files. bin/ring fsck tells whether all their data is there.",
                    new JsonObject().with("files", files));
        }
    }
}
