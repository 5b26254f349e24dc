package io.rondo.minicluster.command;

import io.rondo.base.config.SettingKey;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.client.engine.ClusterEngine;
import io.rondo.command.Command;
import io.rondo.command.SettingOptions;
import java.util.Map;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** A command for a running cluster. */
abstract class ClusterCommand extends Command {
    ClusterCommand(String name, String arguments, String purpose) {
        super(name, arguments, purpose);
    }

    @Override
    protected Options options() {
        Options options = new Options();
        options.addOption(option("cluster", "ADDRESS", "host:port of a master, or several with commas"));
        options.addOption(SettingOptions.option());
        return options;
    }

    static ClusterEngine connect(CommandLine line) {
        Map<String, String> given = SettingOptions.given(line);
        if (line.hasOption("cluster")) {
            given.put(SettingKey.CLUSTER.key(), line.getOptionValue("cluster"));
        }
        if (!SettingOptions.with(given).has(SettingKey.CLUSTER)) {
            throw RondoException.retryable(
                    ErrorCode.NO_CLUSTER, "Name the cluster with --cluster host:port, or set rondo.cluster.");
        }
        return ClusterEngine.connect(SettingOptions.with(given));
    }
}
