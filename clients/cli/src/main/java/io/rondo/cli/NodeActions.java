package io.rondo.cli;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.FirstAnswer;
import io.rondo.base.rpc.RpcClient;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.text.JsonObject;
import io.rondo.base.text.Quantities;
import io.rondo.cli.RingCommand.Ring;
import io.rondo.command.Printout;
import io.rondo.dfs.client.ClusterProtocol;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.StorageProtocol;
import io.rondo.dfs.protocol.StorageReply;
import io.rondo.dfs.protocol.StorageRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** The actions of {@code bin/ring} on storage nodes. A node that does not answer does not keep them from the others. */
final class NodeActions {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration SWEEP_TIMEOUT = Duration.ofMinutes(30);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private NodeActions() {}

    static Printout status(Ring ring) {
        NamespaceReply.Ring now = ring.describe();
        return report(ring, now, RingReport.healthy(now));
    }

    private static Printout report(Ring ring, NamespaceReply.Ring now, boolean good) {
        ClusterProtocol.ClusterView view = ring.remote().describe();
        return Printout.checked(good, RingReport.of(view, now), RingReport.document(view, now));
    }

    static Printout balance(Ring ring, Duration timeout) {
        long start = System.nanoTime();
        String printed = "";
        NamespaceReply.Ring now = ring.describe();
        while (!now.settled() && System.nanoTime() - start < timeout.toNanos()) {
            String awaited = RingReport.awaited(now);
            if (!awaited.equals(printed)) {
                System.out.println(awaited);
                printed = awaited;
            }
            LockSupport.parkNanos(POLL_NANOS);
            now = ring.describe();
        }
        return report(ring, now, now.settled() && now.lostJournal().isEmpty());
    }

    /** @param weight negative for the node's own */
    static Printout weigh(Ring ring, String node, double weight) {
        ring.namespace().call(new NamespaceRequest.SetWeight(node, weight));
        return Printout.done(
                "Slots are getting new owners; bin/ring balance waits until that is done.",
                new JsonObject().with("node", node).with("weight", weight < 0 ? null : weight));
    }

    static Printout replicate(Ring ring, int replicas) {
        ring.namespace().call(new NamespaceRequest.SetReplication(replicas));
        int possible = ring.describe().table().replicas();
        return Printout.done(
                "Each chunk gets " + Quantities.count(replicas, "replica")
                        + (possible < replicas ? " when there are enough nodes, and " + possible + " until then" : "")
                        + "; bin/ring balance waits for new replicas.",
                new JsonObject().with("replication", replicas));
    }

    static Printout remove(Ring ring, String node) {
        ring.namespace().call(new NamespaceRequest.ForgetNode(node));
        return Printout.done(node + " is removed.", new JsonObject().with("node", node));
    }

    static Printout upgrade(Ring ring, boolean finalise) {
        List<Address> nodes = ring.describe().nodes().stream()
                .map(node -> Address.parse(node.node().rpc()))
                .toList();
        RpcNetwork rpc = ring.remote().rpc();
        Address node = RpcClient.result(FirstAnswer.of(
                nodes,
                peer -> rpc.client(peer)
                        .call(ClusterProtocol.DESCRIBE, new ClusterProtocol.Describe(), TIMEOUT)
                        .thenApply(view -> peer)));
        ClusterProtocol.Level level =
                rpc.client(node).await(ClusterProtocol.UPGRADE, new ClusterProtocol.Upgrade(finalise), TIMEOUT);
        return Printout.done(
                "The cluster's feature level is " + level.finalised() + "."
                        + (level.finalised() < level.newest()
                                ? " This version has " + level.newest()
                                        + ": when all daemons run it, bin/ring upgrade finalise raises the level."
                                : " This version has no later one."),
                new JsonObject().with("level", level.finalised()).with("newest", level.newest()));
    }

    static Printout scrub(Ring ring) {
        return onEach(ring, node -> {
            node.await(StorageProtocol.CALL, new StorageRequest.Scrub(), TIMEOUT);
            return Printout.done("verifies its chunks.", new JsonObject());
        });
    }

    static Printout sweep(Ring ring, Duration held) {
        return onEach(ring, node -> {
            // A frozen node would use up the long timeout.
            node.await(ClusterProtocol.DESCRIBE, new ClusterProtocol.Describe(), TIMEOUT);
            var swept = (StorageReply.OrphansSwept)
                    node.await(StorageProtocol.CALL, new StorageRequest.SweepOrphans(held.toMillis()), SWEEP_TIMEOUT);
            return Printout.done(
                    "deletes " + swept.chunks() + " orphaned chunks.",
                    new JsonObject().with("orphans", swept.chunks()));
        });
    }

    private static Printout onEach(Ring ring, Function<RpcClient, Printout> action) {
        List<String> lines = new ArrayList<>();
        List<JsonObject> done = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        for (NodeInfo node : ring.describe().table().nodes()) {
            try {
                Printout one = action.apply(ring.remote().rpc().client(Address.parse(node.rpc())));
                lines.add(node.id() + " " + one.text());
                done.add(one.document().with("node", node.id()));
            } catch (RondoException e) {
                if (e.kind() != ErrorKind.RETRYABLE) {
                    throw e;
                }
                lines.add(node.id() + " does not answer: " + e.getMessage());
                silent.add(node.id());
            }
        }
        return Printout.checked(
                silent.isEmpty(),
                String.join("\n", lines),
                new JsonObject().with("nodes", done).with("silentNodes", silent));
    }
}
