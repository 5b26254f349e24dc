package io.rondo.cli;

import io.rondo.base.text.JsonObject;
import io.rondo.base.text.Quantities;
import io.rondo.dfs.client.ClusterProtocol.ClusterView;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.placement.NodeShares;
import io.rondo.dfs.placement.SlotTable;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceReply.NodeState;
import io.rondo.dfs.protocol.NamespaceReply.RingNode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Formats the store's nodes, and the distribution of slots and bytes over them, as text and as JSON. */
final class RingReport {
    /** A node with more free space is hardly full, unless its rondo.disk-reserve is unusually high. */
    private static final long NEARLY_FULL = 4L << 30;

    private RingReport() {}

    /** Whether nothing needs an administrator. Chunks that are being copied do not. */
    static boolean healthy(NamespaceReply.Ring ring) {
        return ring.lostJournal().isEmpty()
                && ring.skipped() == 0
                && !ring.hasLostChunks()
                && ring.damagedReplicas() == 0
                && ring.silentNodes().isEmpty()
                && ring.nodes().stream()
                        .allMatch(node -> node.health().volumeFailures().isEmpty())
                && ring.takesChunks();
    }

    /** What a store that has not settled waits for. */
    static String awaited(NamespaceReply.Ring ring) {
        List<RingNode> lacking = ring.nodes().stream()
                .filter(node -> node.state() != NodeState.LOST && node.health().missing() > 0)
                .toList();
        return lacking.stream()
                .min(Comparator.comparingLong(node -> node.health().freeBytes()))
                .map(fullest -> Quantities.count(ring.missingReplicas(), "chunk") + " still to be copied, "
                        + fullest.health().missing() + " to " + fullest.node().id() + " with "
                        + Quantities.bytes(fullest.health().freeBytes())
                        + " free."
                        + (fullest.health().freeBytes() < NEARLY_FULL
                                ? " A full node needs a lower bin/ring weight."
                                : ""))
                .orElse("Waiting for all nodes to report.");
    }

    private static double weight(RingNode node, SlotTable table) {
        return table.nodes().stream()
                .filter(known -> known.id().equals(node.node().id()))
                .mapToDouble(NodeInfo::weight)
                .findFirst()
                .orElse(0);
    }

    static JsonObject document(ClusterView view, NamespaceReply.Ring ring) {
        List<JsonObject> nodes =
                ring.nodes().stream().map(node -> document(node, ring.table())).toList();
        return new JsonObject()
                .with("healthy", healthy(ring))
                .with("settled", ring.settled())
                .with("cluster", ring.cluster())
                .with("masters", view.masters())
                .with("leadingMaster", view.leadingMaster())
                .with("namespaceLeader", view.namespaceLeader())
                .with("replicas", ring.table().replicas())
                .with("replication", ring.replication())
                .with("missing", ring.missingReplicas())
                .with("damaged", ring.damagedReplicas())
                .with("lost", ring.lostChunks())
                .with("skipped", ring.skipped())
                .with("lostJournal", ring.lostJournal())
                .with("nodes", nodes);
    }

    private static JsonObject document(RingNode node, SlotTable table) {
        return new JsonObject()
                .with("node", node.node().id())
                .with("address", node.node().rpc())
                .with("rack", node.node().rack())
                .with("state", node.state())
                .with("weight", weight(node, table))
                .with("chunks", node.health().chunks())
                .with("bytes", node.health().bytes())
                .with("freeBytes", node.health().freeBytes())
                .with("missing", node.health().missing())
                .with("damaged", node.health().damaged())
                .with(
                        "version",
                        node.health().version().isEmpty() ? null : node.health().version())
                .with("copyLagMillis", node.health().copyLagMillis())
                .with("volumeFailures", node.health().volumeFailures());
    }

    static String of(ClusterView view, NamespaceReply.Ring ring) {
        SlotTable table = ring.table();
        Map<String, Integer> places = new HashMap<>();
        int handing = 0;
        int oneRack = 0;
        for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
            Set<String> racks = new HashSet<>();
            for (NodeInfo owner : table.owners(slot)) {
                places.merge(owner.id(), 1, Integer::sum);
                racks.add(owner.rack());
            }
            handing += table.formerOwners(slot).isEmpty() ? 0 : 1;
            oneRack += racks.size() == 1 ? 1 : 0;
        }
        long racks = table.nodes().stream().map(NodeInfo::rack).distinct().count();
        StringBuilder text = new StringBuilder();
        line(text, "masters: %s, leading: %s", view.masters(), view.leadingMaster());
        line(text, "leader:  %s, cluster %s", view.namespaceLeader(), ring.cluster());
        line(
                text,
                "table:   version %d, %d slots, %d replicas%s",
                table.version(),
                SlotTable.SLOTS,
                table.replicas(),
                ring.replication() > table.replicas()
                        ? " (" + ring.replication() + " when there are enough nodes)"
                        : "");
        long bytes = 0;
        for (RingNode node : ring.nodes()) {
            bytes += node.state() == NodeState.LOST ? 0 : node.health().bytes();
            line(text, "  %s", describe(node, ring, places));
        }
        line(
                text,
                "bytes:   %d, peak/mean %.3f by slots, %.3f by bytes",
                bytes,
                peakSlots(table, places),
                peakBytes(ring));
        line(
                text,
                "health:  %s missing, %d damaged, %s",
                Quantities.count(ring.missingReplicas(), "replica"),
                ring.damagedReplicas(),
                ring.lostChunks() == null
                        ? "lost chunks not counted yet"
                        : Quantities.count(ring.lostChunks(), "chunk") + " lost");
        ring.lastMoves()
                .ifPresent(moves -> line(
                        text,
                        "moved:   %d of %d places at the last change of owners, %.3f of the ideal",
                        moves.moved(),
                        SlotTable.SLOTS * table.replicas(),
                        moves.overIdeal()));
        line(text, "slots changing hands: %d; slots in one rack: %d", handing, racks > 1 ? oneRack : 0);
        if (!ring.silentNodes().isEmpty() && ring.lostJournal().isEmpty()) { // otherwise their reports are refused
            line(
                    text,
                    "silent:  %s; start again, or take off the list with bin/ring remove",
                    String.join(", ", ring.silentNodes()));
        }
        if (ring.skipped() > 0) {
            line(text, "skipped: %d records of the journal, see bin/ring skipped", ring.skipped());
        }
        if (!ring.lostJournal().isEmpty()) {
            return text.append(ring.lostJournal()).toString();
        }
        return text.append(verdict(ring)).toString();
    }

    private static String verdict(NamespaceReply.Ring ring) {
        if (!ring.takesChunks()) {
            return "No node takes chunks: nothing can be written until one does.";
        }
        if (ring.hasLostChunks()) {
            return "Some chunks have no whole replica; bin/ring fsck names their files.";
        }
        return ring.settled() && ring.damagedReplicas() == 0
                ? "Every node has what it owns."
                : "Nodes are being repaired or filled.";
    }

    private static void line(StringBuilder text, String format, Object... arguments) {
        text.append(String.format(Locale.ROOT, format, arguments)).append(System.lineSeparator());
    }

    private static String describe(RingNode node, NamespaceReply.Ring ring, Map<String, Integer> places) {
        double weight = weight(node, ring.table());
        String state = node.state().name().toLowerCase(Locale.ROOT);
        if (node.state() == NodeState.DRAINING && node.health().chunks() == 0) {
            state = "drained";
        }
        String text = String.format(
                Locale.ROOT,
                "%-10s %-22s rack %-8s weight %.1f  %5d places  %d chunks, %d bytes, %d MiB free  %s",
                node.node().id(),
                node.node().rpc(),
                node.node().rack(),
                weight,
                places.getOrDefault(node.node().id(), 0),
                node.health().chunks(),
                node.health().bytes(),
                node.health().freeBytes() >> 20,
                state);
        if (node.hasReported()) {
            text += ", version " + node.health().version();
        }
        if (node.health().copyLags()) {
            text += ", copy of the namespace "
                    + Quantities.duration(node.health().copyLagMillis()) + " behind";
        }
        if (node.health().missing() > 0) {
            text += ", " + node.health().missing() + " chunks missing";
        }
        if (node.health().damaged() > 0) {
            text += ", " + node.health().damaged() + " damaged";
        }
        return node.health().volumeFailures().isEmpty()
                ? text
                : text + ", " + (node.node().weight() > 0 ? "suspect volume: " : "no volume left: ")
                        + node.health().volumeFailures();
    }

    private static double peakSlots(SlotTable table, Map<String, Integer> places) {
        double[] shares = NodeShares.exact(table.nodes(), table.replicas());
        double peak = 0;
        for (int i = 0; i < shares.length; i++) {
            if (shares[i] > 0) {
                peak = Math.max(peak, places.getOrDefault(table.nodes().get(i).id(), 0) / shares[i]);
            }
        }
        return peak;
    }

    /** The highest ratio of a node's bytes to its share, over the nodes in the table. */
    private static double peakBytes(NamespaceReply.Ring ring) {
        SlotTable table = ring.table();
        Map<String, Long> held = new HashMap<>();
        ring.nodes().forEach(node -> held.put(node.node().id(), node.health().bytes()));
        double bytes = table.nodes().stream()
                .mapToLong(node -> held.getOrDefault(node.id(), 0L))
                .sum();
        double[] shares = NodeShares.exact(table.nodes(), table.replicas());
        double peak = bytes == 0 ? 1 : 0;
        for (int i = 0; i < shares.length; i++) {
            if (shares[i] > 0 && bytes > 0) {
                double mean = bytes * shares[i] / (SlotTable.SLOTS * table.replicas());
                peak = Math.max(peak, held.getOrDefault(table.nodes().get(i).id(), 0L) / mean);
            }
        }
        return peak;
    }
}
