package io.rondo.cli;

import io.rondo.command.ExitCode;
import io.rondo.command.Printout;
import io.rondo.command.SettingOptions;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code bin/ring}: shows the store's nodes and maintains the store. */
final class RingCommand extends ClusterCommand {
    /** Long enough to find out that the namespace leader is frozen, and for another to take over. */
    private static final Duration FAILOVER = Duration.ofSeconds(30);

    private static final String ACTIONS =
            "status | drain NODE | add NODE | weight NODE NUMBER | remove NODE | balance |"
                    + " fsck [PATH] | scrub | safemode [enter|leave] | quota PATH | snapshots"
                    + " | orphans | sweep MINUTES | skipped [remove]"
                    + " | upgrade [finalise] | export FILE | import FILE";

    RingCommand() {
        super("ring", ACTIONS, """
                Shows the store's nodes and maintains the store.

                  status               nodes, and how evenly slots and bytes are distributed
                  drain NODE           moves all chunks away from a node
                  add NODE             gives a node its own weight again
                  weight NODE NUMBER   gives a node another weight
                  remove NODE          removes a node from the list that is lost, or drained and stopped
                  balance              waits until every node has the chunks that it owns
                  fsck [PATH]          looks for each replica of each chunk
                  scrub                makes all nodes verify their chunks
                  safemode             tells whether the store refuses changes; enter and leave switch that
                  quota PATH           shows a directory's size and quota; --names and --bytes set the quota
                  snapshots            lists the snapshots that bin/fs -createSnapshot made
                  orphans              counts chunks that nothing refers to
                  sweep MINUTES        deletes orphans older than this; nodes do so by themselves after a day
                  skipped              lists journal records that a new leader could not apply
                  skipped remove       clears that list; chunks that the records refer to may be deleted then
                  export FILE          writes the namespace to a file and keeps its data until the next export
                  import FILE          restores an exported namespace after ZooKeeper's data was lost;
                                       needs rondo.zookeeper and all secrets
                  upgrade              shows the cluster's feature level
                  upgrade finalise     raises it when all daemons run the new version; the old one cannot start then

                status, fsck, orphans and skipped have exit code 1 if they find a problem, scrub and sweep if a
                node does not answer, balance at its --timeout.""");
    }

    public static void main(String[] args) {
        new RingCommand().start(args);
    }

    @Override
    protected ExitCode run(CommandLine line) {
        try (JobShutdownHook hook = JobShutdownHook.guard(
                line.hasOption("json") ? this::print : document -> {}, "The command was interrupted.")) {
            Printout printout = act(line);
            hook.over();
            return print(printout);
        }
    }

    private static Printout act(CommandLine line) {
        List<String> words = line.getArgList();
        if (words.size() == 2 && words.get(0).equals("import")) {
            return ImportAction.run(line, SettingOptions.with(SettingOptions.given(line)));
        }
        Action action = action(line);
        try (RemoteStore remote = openStore(line)) {
            return action.run(new Ring(remote, new NamespaceClient(remote.addresses(), remote.rpc(), FAILOVER)));
        }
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

    interface Action {
        Printout run(Ring ring);
    }

    private static Action action(CommandLine line) {
        List<String> words = line.getArgList();
        String name = words.isEmpty() ? "" : words.get(0);
        return switch (name + " " + words.size()) {
            case "status 1" -> NodeActions::status;
            case "balance 1" -> {
                Duration timeout = Duration.ofSeconds(number(line, "timeout", Integer.MAX_VALUE, 0, Integer.MAX_VALUE));
                yield ring -> NodeActions.balance(ring, timeout);
            }
            case "quota 2" -> QuotaAction.of(line);
            case "scrub 1" -> NodeActions::scrub;
            case "safemode 1" -> NamespaceActions::safeMode;
            case "safemode 2" -> {
                NamespaceRequest.Switch to = turn(words.get(1));
                yield ring -> {
                    ring.namespace().call(new NamespaceRequest.SafeMode(to));
                    return NamespaceActions.safeMode(ring);
                };
            }
            case "orphans 1" -> NamespaceActions::orphans;
            case "sweep 2" -> {
                Duration held = minutes(words.get(1));
                yield ring -> NodeActions.sweep(ring, held);
            }
            case "skipped 1" -> NamespaceActions::skipped;
            case "skipped 2" -> {
                if (!words.get(1).equals("remove")) {
                    throw new UsageException("Skipped records are listed or removed, not " + words.get(1) + ".", null);
                }
                yield NamespaceActions::removeSkipped;
            }
            case "upgrade 1" -> ring -> NodeActions.upgrade(ring, false);
            case "upgrade 2" -> {
                if (!words.get(1).equals("finalise")) {
                    throw new UsageException("An upgrade is finalised, not " + words.get(1) + ".", null);
                }
                yield ring -> NodeActions.upgrade(ring, true);
            }
            case "export 2" -> {
                Path file = Path.of(words.get(1));
                yield ring -> NamespaceActions.export(ring, file);
            }
            case "snapshots 1" -> NamespaceActions::snapshots;
            case "fsck 1" -> ring -> NamespaceActions.fsck(ring, "/");
            case "fsck 2" -> ring -> NamespaceActions.fsck(ring, words.get(1));
            case "drain 2" -> ring -> NodeActions.weigh(ring, words.get(1), 0);
            case "add 2" -> ring -> NodeActions.weigh(ring, words.get(1), -1);
            case "weight 3" -> {
                double weight = number(words.get(2));
                yield ring -> NodeActions.weigh(ring, words.get(1), weight);
            }
            case "remove 2" -> ring -> NodeActions.remove(ring, words.get(1));
            default -> throw WrongAction.of(words, ACTIONS);
        };
    }

    private static NamespaceRequest.Switch turn(String word) {
        return switch (word) {
            case "enter" -> NamespaceRequest.Switch.ON;
            case "leave" -> NamespaceRequest.Switch.OFF;
            default -> throw new UsageException("Safe mode is entered or left, not " + word + ".", null);
        };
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
