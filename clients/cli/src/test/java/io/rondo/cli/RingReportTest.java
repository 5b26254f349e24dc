package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.rpc.PeerRole;
import io.rondo.dfs.client.CheckProtocol;
import io.rondo.dfs.client.ClusterProtocol.ClusterView;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.placement.SlotMoves;
import io.rondo.dfs.placement.SlotPlanner;
import io.rondo.dfs.placement.SlotTable;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceReply.NodeState;
import io.rondo.dfs.protocol.NamespaceReply.RingNode;
import io.rondo.dfs.protocol.NamespaceRequest.NodeHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RingReportTest {
    private static final ClusterView VIEW = new ClusterView(List.of("m:1", "m:2"), List.of("h0:1"), "m:2", "h0:1");

    private static List<NodeInfo> nodes(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new NodeInfo("n" + i, "h" + i + ":1", "h" + i + ":2", "h" + i, "r" + i % 2, 1))
                .toList();
    }

    private static String report(SlotTable table, Optional<SlotMoves> moves, NodeHealth... health) {
        List<RingNode> nodes = new ArrayList<>();
        for (int i = 0; i < health.length; i++) {
            nodes.add(new RingNode(table.nodes().get(i), NodeState.UP, 0, table.ownersVersion(), health[i]));
        }
        return RingReport.of(VIEW, new NamespaceReply.Ring("c", table, nodes, moves, 0, ""));
    }

    private static NodeHealth holding(long bytes, long missing) {
        return new NodeHealth(1, bytes, 5L << 20, missing, 0, "");
    }

    @Test
    void itShowsTheDistributionAndTheLastChangeOfOwners() {
        SlotTable three = SlotPlanner.plan(SlotTable.EMPTY, nodes(3), 3);
        SlotTable four = SlotPlanner.handedOff(SlotPlanner.plan(three, nodes(4), 3));
        String report = report(
                four,
                Optional.of(SlotMoves.between(three, four)),
                holding(300, 0),
                holding(100, 0),
                holding(100, 0),
                holding(100, 0));
        assertTrue(report.contains("bytes:   600, peak/mean 1.000 by slots, 2.000 by bytes"), report);
        assertTrue(
                report.contains("moved:   12288 of 49152 places at the last change of owners, 1.000 of the ideal"),
                report);
        assertTrue(report.contains("slots changing hands: 0; slots in one rack: 0"), report);
        assertTrue(report.endsWith("Every node has what it owns."), report);
    }

    /** A node owns each slot at most once, so a heavy node may get less than its weight asks for. */
    @Test
    void aNodeThatOwnsAllSlotsCountsAsEvenlyFilled() {
        List<NodeInfo> nodes = new ArrayList<>(nodes(4));
        nodes.set(0, new NodeInfo("n0", "h0:1", "h0:2", "h0", "r0", 2));
        SlotTable table = SlotPlanner.plan(SlotTable.EMPTY, nodes, 3);
        String report =
                report(table, Optional.empty(), holding(300, 0), holding(200, 0), holding(200, 0), holding(200, 0));
        assertTrue(report.contains("bytes:   900, peak/mean 1.000 by slots, 1.000 by bytes"), report);
    }

    @Test
    void itShowsMissingChunks() {
        SlotTable three = SlotPlanner.plan(SlotTable.EMPTY, nodes(3), 3);
        String report = report(three, Optional.empty(), holding(1, 0), holding(1, 7), holding(1, 0));
        assertTrue(
                report.contains("7 chunks missing") && report.endsWith("Nodes are being repaired or filled."), report);
    }

    @Test
    void itShowsThatNoNodeTakesChunks() {
        SlotTable three = SlotPlanner.plan(SlotTable.EMPTY, nodes(3), 3);
        List<NodeInfo> broken = three.nodes().stream()
                .map(node -> new NodeInfo(node.id(), node.rpc(), node.bulk(), node.host(), node.rack(), 0))
                .toList();
        SlotTable table = SlotPlanner.plan(three, broken, 3);
        String report = report(table, Optional.empty(), holding(1, 0), holding(1, 0), holding(1, 0));
        assertTrue(report.endsWith("No node takes chunks: nothing can be written until one does."), report);
        assertTrue(report.contains("16384 places"), report);
    }

    @Test
    void itShowsVersionsDamageLossAndLaggingCopies() {
        SlotTable table = SlotPlanner.plan(SlotTable.EMPTY, nodes(2), 3);
        NodeHealth troubled = new NodeHealth(1, 1, 61L << 30, 4, 2, "", null, "7.0", 45_000L, 0, List.of());
        List<RingNode> nodes = List.of(
                new RingNode(table.nodes().get(0), NodeState.UP, 0, 1, troubled),
                new RingNode(table.nodes().get(1), NodeState.UP, 0, 1, holding(1, 0)));
        NamespaceReply.Ring ring = new NamespaceReply.Ring("c", table, nodes, Optional.empty(), 0, "", 3, 1L);

        String report = RingReport.of(VIEW, ring);
        for (String part : List.of(
                "2 replicas (3 when there are enough nodes)",
                "version 7.0, copy of the namespace 45",
                "4 replicas missing, 2 damaged, 1 chunk lost")) {
            assertTrue(report.contains(part), report);
        }
        assertFalse(RingReport.healthy(ring));
        assertFalse(RingReport.awaited(ring).contains("full"), RingReport.awaited(ring));

        CheckReport check = new CheckReport();
        check.addStore(ring);
        check.addOwn(new CheckProtocol.Result("", PeerRole.STORAGE, "", 0, List.of(), null, 0));
        String problems = check.printout().text();
        assertTrue(problems.contains("namespace on storage h0:1 is 45") && problems.contains("2 problems"), problems);
    }
}
