package io.rondo.cli;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.RpcClient;
import io.rondo.client.engine.ClusterEngine;
import io.rondo.command.Actions;
import io.rondo.command.ExitCode;
import io.rondo.command.Printout;
import io.rondo.command.SettingOptions;
import io.rondo.dfs.client.ClusterProtocol;
import io.rondo.dfs.client.ClusterProtocol.DaemonSettings;
import io.rondo.dfs.client.RemoteStore;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.commons.cli.CommandLine;

/** {@code bin/settings}: says which settings are in force here, in the daemons of a cluster, and for a job. */
final class SettingsCommand extends ClusterCommand {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Actions<Handler> ACTIONS = new Actions<Handler>()
            .plus(
                    "here",
                    "every setting and what it is for, as a command started here has it",
                    (line, arguments) -> SettingsReport.here(SettingOptions.with(SettingOptions.given(line))))
            .plus(
                    "daemons [NAME]",
                    "what the running daemons were given; all settings of those whose name has NAME",
                    (line, arguments) -> arguments.isEmpty()
                            ? SettingsReport.daemons(daemons(line), false)
                            : SettingsReport.daemons(named(daemons(line), arguments.get(0)), true))
            .plus(
                    "differences",
                    "where daemons differ; exit code 1 if they should agree there",
                    (line, arguments) -> SettingsReport.differences(daemons(line)))
            .plus("job JOB", "what a job was submitted with", (line, arguments) -> job(line, arguments.get(0)));

    private interface Handler {
        Printout run(CommandLine line, List<String> arguments);
    }

    SettingsCommand() {
        super("settings", ACTIONS, """
                Says which settings are in force, and where each value comes from: -D, a file or the default.
                The file is ~/.rondo/rondo.properties, or the one that RONDO_SETTINGS names.
                Without an action: daemons if --cluster is given, or else here.""");
    }

    public static void main(String[] args) {
        new SettingsCommand().start(args);
    }

    @Override
    protected ExitCode run(CommandLine line) {
        List<String> words = line.getArgList().isEmpty()
                ? List.of(line.hasOption("cluster") ? "daemons" : "here")
                : line.getArgList();
        Actions.Call<Handler> call = ACTIONS.parse(words);
        return print(call.handler().run(line, call.arguments()));
    }

    private static Printout job(CommandLine line, String job) {
        try (ClusterEngine cluster = connect(line)) {
            return SettingsReport.job(cluster.jobs().show(job).submission().settings());
        }
    }

    private static List<DaemonSettings> named(List<DaemonSettings> all, String name) {
        List<DaemonSettings> found = all.stream()
                .filter(daemon -> SettingsReport.title(daemon).contains(name))
                .toList();
        if (found.isEmpty()) {
            throw RondoException.user(
                    "no-such-daemon", "No running daemon is called " + name + ". bin/settings daemons lists them.");
        }
        return found;
    }

    /** Asks all masters, since one that has just started has not heard of every daemon. */
    private static List<DaemonSettings> daemons(CommandLine line) {
        try (RemoteStore remote = openStore(line)) {
            Set<Address> masters = new LinkedHashSet<>();
            remote.describe().masters().forEach(master -> masters.add(Address.parse(master)));
            var calls = masters.stream()
                    .map(master -> remote.rpc()
                            .client(master)
                            .call(ClusterProtocol.SETTINGS, new ClusterProtocol.Describe(), TIMEOUT))
                    .toList();
            Map<String, DaemonSettings> byTitle = new TreeMap<>();
            RondoException failure = RondoException.retryable(
                    ErrorCode.NO_CLUSTER, "No master knows of a daemon yet. Try again in ten seconds.");
            for (var call : calls) {
                try {
                    RpcClient.result(call)
                            .daemons()
                            .forEach(daemon -> byTitle.put(SettingsReport.title(daemon), daemon));
                } catch (RondoException e) {
                    failure = failure.kind() == ErrorKind.RETRYABLE ? e : failure;
                }
            }
            if (byTitle.isEmpty()) {
                throw failure;
            }
            return List.copyOf(byTitle.values());
        }
    }
}
