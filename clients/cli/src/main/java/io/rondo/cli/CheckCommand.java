package io.rondo.cli;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.security.Bundle;
import io.rondo.command.ExitCode;
import io.rondo.dfs.client.AddressProbe;
import io.rondo.dfs.client.RemoteStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.cli.CommandLine;

/** {@code bin/check}: has every daemon try the addresses that it uses, and names what is wrong. */
final class CheckCommand extends ClusterCommand {
    /** The roles of a bundle, the one that sees most first. */
    private static final List<PeerRole> ROLES =
            List.of(PeerRole.CLIENT, PeerRole.MASTER, PeerRole.STORAGE, PeerRole.WORKER, PeerRole.WEB);

    CheckCommand() {
        super("check", "", """
                Has every daemon of a cluster try the addresses that it uses, and names closed ports, wrong names,
                certificates that do not fit or expire within 30 days, clocks that are off, lost chunks,
                copies of the namespace that lag, and workers' full disks.
                With a daemon's settings and bundle, it tries the addresses from this host alone.
                Exit codes: 0 all is right, 1 there are problems, 2 bad arguments, 3 no master can be asked.""");
    }

    public static void main(String[] args) {
        new CheckCommand().start(args);
    }

    @Override
    protected ExitCode run(CommandLine line) {
        if (!line.getArgList().isEmpty()) {
            throw new UsageException("It takes no arguments. Name the cluster with --cluster.", null);
        }
        // A monitor that has lost its settings must not report the health of a minicluster.
        Settings settings = withCluster(line);
        PeerRole role = roleOf(settings);
        try (RemoteStore remote = RemoteStore.open(role, settings.text(SettingKey.CLUSTER), settings)) {
            ClusterCheck check =
                    new ClusterCheck(remote, role, new AddressProbe(role, remote.secrets(), remote.rpc(), settings));
            return print(check.run().printout());
        }
    }

    private static PeerRole roleOf(Settings settings) {
        return ROLES.stream()
                .filter(role -> settings.has(SettingKey.SECRETS)
                        && Files.exists(Bundle.of(Path.of(settings.text(SettingKey.SECRETS)), role)
                                .key()))
                .findFirst()
                .orElse(PeerRole.CLIENT);
    }
}
