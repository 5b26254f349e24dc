package io.rondo.cli;

import io.rondo.base.config.RunningMiniclusters;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.PeerRole;
import io.rondo.client.engine.ClusterEngine;
import io.rondo.command.Actions;
import io.rondo.command.Command;
import io.rondo.command.SettingOptions;
import io.rondo.dfs.client.RemoteStore;
import java.util.Map;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** A command for a running cluster. */
abstract class ClusterCommand extends Command {
    /** The help of a command that uses {@link #withClusterOrMinicluster}. */
    static final String MINICLUSTER_HELP =
            "host:port of a master, or several with commas; by default rondo.cluster, or else your running minicluster";

    ClusterCommand(String name, Actions<?> actions, String purpose) {
        super(name, actions, purpose);
    }

    /** For a command without actions. */
    ClusterCommand(String name, String arguments, String purpose) {
        super(name, arguments, purpose);
    }

    @Override
    protected Options options() {
        Options options = new Options();
        options.addOption(option("cluster", "ADDRESS", clusterHelp()));
        options.addOption(SettingOptions.option());
        return options;
    }

    String clusterHelp() {
        return "host:port of a master, several with commas, or mini for your running minicluster";
    }

    static ClusterEngine connect(CommandLine line) {
        return ClusterEngine.connect(withCluster(line));
    }

    /** Connects to the store alone, which needs no leading master. */
    static RemoteStore openStore(CommandLine line) {
        return openStore(withCluster(line));
    }

    static RemoteStore openStore(Settings settings) {
        return RemoteStore.open(PeerRole.CLIENT, settings.text(SettingKey.CLUSTER), settings)
                .mustAnswer();
    }

    static Settings withCluster(CommandLine line) {
        return requireCluster(SettingOptions.with(SettingOptions.given(line)));
    }

    static Settings withClusterOrMinicluster(CommandLine line) {
        Map<String, String> given = SettingOptions.given(line);
        Settings settings = SettingOptions.with(given);
        if (!settings.has(SettingKey.CLUSTER)) { // an empty --cluster, as from an unset variable, stays an error
            given.putIfAbsent(SettingKey.CLUSTER.key(), RunningMiniclusters.byDefault());
            settings = SettingOptions.with(given);
        }
        return requireCluster(settings);
    }

    private static Settings requireCluster(Settings settings) {
        if (!settings.has(SettingKey.CLUSTER)) {
            throw RondoException.retryable(
                    ErrorCode.NO_CLUSTER,
                    "Name the cluster with --cluster host:port, or set rondo.cluster. "
                            + (RunningMiniclusters.all().isEmpty()
                                    ? "To try Rondo, start bin/minicluster."
                                    : "For your running minicluster, give --cluster mini."));
        }
        return settings;
    }
}
