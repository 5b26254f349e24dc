package io.rondo.cli;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.command.Actions;
import io.rondo.command.ExitCode;
import io.rondo.command.Printout;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code bin/ring}: shows the store's nodes and maintains the store. */
final class RingCommand extends ClusterCommand {
    /** Long enough to find out that the namespace leader is frozen, and for another to take over. */
    private static final Duration FAILOVER = Duration.ofSeconds(30);

    private static final Actions<Handler> ACTIONS = new Actions<Handler>()
            .plus("status", "shows the nodes, and how evenly they hold slots and bytes", plain(NodeActions::status))
            .plus("drain NODE", "moves all chunks away from a node", weigh(arguments -> 0))
            .plus("add NODE", "gives a node its own weight again", weigh(arguments -> -1))
            .plus("weight NODE NUMBER", "gives a node another weight", weigh(arguments -> number(arguments.get(1))))
            .plus("remove NODE", "forgets a node that is lost, or drained and stopped", RingCommand::remove)
            .plus("replication NUMBER", "sets how many replicas each chunk has", RingCommand::replicate)
            .plus("balance", "waits until every node has the chunks that it owns", RingCommand::balance)
            .plus("fsck [PATH]", "looks for each replica of each chunk", RingCommand::fsck)
            .plus("scrub", "makes all nodes verify their chunks", plain(NodeActions::scrub))
            .plus("safemode", "tells whether the store refuses changes", plain(NamespaceActions::safeMode))
            .plus("safemode enter", "makes the store refuse changes", safeMode(NamespaceRequest.Switch.ON))
            .plus("safemode leave", "lets the store accept changes again", safeMode(NamespaceRequest.Switch.OFF))
            .plus("quota PATH", "shows a directory's size and quota; --names and --bytes set it", RingCommand::quota)
            .plus("snapshots", "lists the snapshots of bin/fs -createSnapshot", plain(NamespaceActions::snapshots))
            .plus("orphans", "counts chunks that nothing refers to", plain(NamespaceActions::orphans))
            .plus("sweep MINUTES", "deletes orphans older than this, as nodes do after a day", RingCommand::sweep)
            .plus("skipped", "lists journal records that a leader could not apply", plain(NamespaceActions::skipped))
            .plus(
                    "skipped remove",
                    "clears that list; chunks that the records refer to may be deleted then",
                    plain(NamespaceActions::removeSkipped))
            .plus("upgrade", "shows the cluster's feature level", plain(ring -> NodeActions.upgrade(ring, false)))
            .plus(
                    "upgrade finalise",
                    "raises it when all daemons run the new version; the old one cannot start then",
                    plain(ring -> NodeActions.upgrade(ring, true)))
            .plus(
                    "export FILE",
                    "writes the namespace to a file and keeps its data until the next export",
                    RingCommand::export)
            .plus(
                    "restore",
                    "restores the namespace from the nodes' copies after ZooKeeper's data was lost",
                    ImportAction::run)
            .plus("import FILE", "restores the namespace from an export instead", ImportAction::run);

    RingCommand() {
        super("ring", ACTIONS, "Shows the store's nodes and maintains the store.");
    }

    public static void main(String[] args) {
        new RingCommand().start(args);
    }

    @Override
    protected ExitCode run(CommandLine line) {
        try (JobShutdownHook hook = JobShutdownHook.guard(
                line.hasOption("json") ? this::print : document -> {}, "The command was interrupted.")) {
            Actions.Call<Handler> call = ACTIONS.parse(line.getArgList());
            Printout printout = call.handler().run(line, call.arguments());
            hook.over();
            return print(printout);
        }
    }

    @Override
    protected String more() {
        return """

                restore and import need rondo.zookeeper and all secrets.
                status, fsck, orphans and skipped have exit code 1 if they find a problem,
                scrub and sweep if a node does not answer, balance at its --timeout.""";
    }

    @Override
    String clusterHelp() {
        return MINICLUSTER_HELP;
    }

    @Override
    protected Options options() {
        return ImportAction.addTo(QuotaAction.addTo(super.options()))
                .addOption(option("timeout", "SECONDS", "with balance: how long to wait at most"));
    }

    /** The store of a cluster and its namespace leader. */
    record Ring(RemoteStore remote, NamespaceClient namespace) {
        NamespaceReply.Ring describe() {
            return (NamespaceReply.Ring) namespace.call(new NamespaceRequest.DescribeRing());
        }

        List<NamespaceReply.SkippedRecord> skipped() {
            return ((NamespaceReply.Skipped) namespace.call(new NamespaceRequest.ListSkipped())).records();
        }
    }

    /** Checks its arguments before it connects, so that a mistake is reported without a cluster too. */
    private interface Handler {
        Printout run(CommandLine line, List<String> arguments);
    }

    interface Action {
        Printout run(Ring ring);
    }

    private static Printout onStore(CommandLine line, Action action) {
        try (RemoteStore remote = openStore(withClusterOrMinicluster(line))) {
            return action.run(new Ring(remote, new NamespaceClient(remote.addresses(), remote.rpc(), FAILOVER)));
        }
    }

    private static Handler plain(Action action) {
        return (line, arguments) -> onStore(line, action);
    }

    private static Handler weigh(ToDoubleFunction<List<String>> weightOf) {
        return (line, arguments) -> {
            double weight = weightOf.applyAsDouble(arguments);
            return onStore(line, ring -> NodeActions.weigh(ring, arguments.get(0), weight));
        };
    }

    private static Handler safeMode(NamespaceRequest.Switch to) {
        return plain(ring -> {
            ring.namespace().call(new NamespaceRequest.SafeMode(to));
            return NamespaceActions.safeMode(ring);
        });
    }

    private static Printout remove(CommandLine line, List<String> arguments) {
        return onStore(line, ring -> NodeActions.remove(ring, arguments.get(0)));
    }

    private static Printout balance(CommandLine line, List<String> arguments) {
        Duration timeout = Duration.ofSeconds(number(line, "timeout", Integer.MAX_VALUE, 0, Integer.MAX_VALUE));
        return onStore(line, ring -> NodeActions.balance(ring, timeout));
    }

    private static Printout fsck(CommandLine line, List<String> arguments) {
        return onStore(line, ring -> NamespaceActions.fsck(ring, arguments.isEmpty() ? "/" : arguments.get(0)));
    }

    private static Printout quota(CommandLine line, List<String> arguments) {
        return onStore(line, QuotaAction.of(line));
    }

    private static Printout sweep(CommandLine line, List<String> arguments) {
        Duration held = minutes(arguments.get(0));
        return onStore(line, ring -> NodeActions.sweep(ring, held));
    }

    private static Printout export(CommandLine line, List<String> arguments) {
        Path file = Path.of(arguments.get(0));
        return onStore(line, ring -> NamespaceActions.export(ring, file));
    }

    private static Printout replicate(CommandLine line, List<String> arguments) {
        int replicas = Settings.of(Map.of(SettingKey.REPLICATION.key(), arguments.get(0)))
                .number(SettingKey.REPLICATION);
        return onStore(line, ring -> NodeActions.replicate(ring, replicas));
    }

    private static Duration minutes(String word) {
        try {
            return Duration.ofMinutes(Integer.parseUnsignedInt(word));
        } catch (NumberFormatException e) {
            throw new UsageException("Minutes are a whole number, not " + word + ".", e);
        }
    }

    private static double number(String word) {
        try {
            double weight = Double.parseDouble(word);
            if (weight >= 0) {
                return weight;
            }
        } catch (NumberFormatException e) {
            throw new UsageException("A weight is a number, not " + word + ".", e);
        }
        throw new UsageException("A weight is not negative, as " + word + " is.", null);
    }
}
