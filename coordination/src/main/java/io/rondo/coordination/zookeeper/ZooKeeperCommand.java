package io.rondo.coordination.zookeeper;

import io.rondo.base.config.Settings;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.Address;
import io.rondo.base.security.Bundle;
import io.rondo.base.security.Secrets;
import io.rondo.command.DaemonCommand;
import io.rondo.command.DaemonKind;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code bin/zookeeper}: runs a ZooKeeper server, alone on loopback or as one of an ensemble. */
public final class ZooKeeperCommand extends DaemonCommand {
    public ZooKeeperCommand() {
        super(
                DaemonKind.ZOOKEEPER,
                "Runs a ZooKeeper server until stopped: one on loopback, for clusters on one machine, or one of an ensemble.");
    }

    public static void main(String[] args) {
        new ZooKeeperCommand().start(args);
    }

    @Override
    protected Options options() {
        return super.options()
                .addOption(option(
                        "data", "DIR", "the directory for its data: new or empty at first, used by no other daemon"))
                .addOption(option(
                        "ensemble",
                        "SERVERS",
                        "host:port:port of all servers of an ensemble, in the same order on each, separated by commas"))
                .addOption(option("number", "N", "which of them this is, counted from 1"))
                .addOption(option(
                        "sync-seconds",
                        "N",
                        "how long a server of an ensemble may be silent, as when its disk is slow (default "
                                + EnsembleServer.SYNC_SECONDS + ")"));
    }

    @Override
    protected String serve(CommandLine line, Settings settings, Closer parts) {
        Secrets secrets = Secrets.ofDaemon(settings);
        byte[] secret = secrets.zooKeeper();
        Optional<Bundle> tls = secrets.zooKeeperBundle();
        if (!line.hasOption("ensemble")) {
            if (tls.isPresent()) {
                throw new UsageException(
                        "A server with a certificate is part of an ensemble. For a single one, give "
                                + "--ensemble HOST:2888:3888 --number 1.",
                        null);
            }
            EmbeddedZooKeeper server = parts.add(
                    EmbeddedZooKeeper.start(directory(line, "data"), number(line, "port", 0, 0, 65_535), secret));
            monitor(server.monitored());
            return server.connectString();
        }
        List<String> servers = List.of(line.getOptionValue("ensemble").split(",", -1));
        if (!line.hasOption("number") || !line.hasOption("port")) {
            throw new UsageException(
                    "Say with --number which server of the ensemble this is, and with --port where clients find it.",
                    null);
        }
        Address clients = bind(line, settings);
        EnsembleServer.Membership place =
                new EnsembleServer.Membership(number(line, "number", 0, 1, servers.size()), servers, clients);
        int sync = number(line, "sync-seconds", EnsembleServer.SYNC_SECONDS, 1, 60);
        if (tls.isEmpty()) {
            Secrets.requireLoopback(clients.host());
            Secrets.requireLoopback(place.ownHost());
        }
        EnsembleServer server = parts.add(EnsembleServer.start(directory(line, "data"), place, secret, tls, sync));
        monitor(server.monitored());
        return tls.isPresent() ? new Address(host(), clients.port()).toString() : server.connectString();
    }
}
