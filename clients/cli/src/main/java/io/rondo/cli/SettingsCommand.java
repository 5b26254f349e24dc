package io.rondo.cli;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.RpcClient;
import io.rondo.client.engine.ClusterEngine;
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
    private static final String ACTIONS = "here | daemons [NAME] | differences | job JOB";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    SettingsCommand() {
        super("settings", ACTIONS, """
                Says which settings are in force, and where each value comes from: -D, a file or the default.
                The file is ~/.rondo/rondo.properties, or the one that RONDO_SETTINGS names.

                  here           every setting and what it is for, as a command started here has it
                  daemons        what the running daemons were given
                  daemons NAME   all that those daemons use whose role or name contains NAME
                  differences    where daemons differ; exit code 1 if they should agree there
                  job JOB        what a job was submitted with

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
        return print(
                switch (words.get(0) + " " + words.size()) {
                    case "here 1" -> SettingsReport.here(SettingOptions.with(SettingOptions.given(line)));
                    case "daemons 1" -> SettingsReport.daemons(daemons(line), false);
                    case "daemons 2" -> SettingsReport.daemons(named(daemons(line), words.get(1)), true);
                    case "differences 1" -> SettingsReport.differences(daemons(line));
                    case "job 2" -> job(line, words.get(1));
                    default -> throw WrongAction.of(words, ACTIONS);
                });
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
