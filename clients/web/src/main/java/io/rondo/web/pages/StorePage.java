package io.rondo.web.pages;

import static io.rondo.base.text.Quantities.bytes;
import static io.rondo.base.text.Quantities.count;
import static io.rondo.base.text.Quantities.decimal;
import static io.rondo.base.text.Quantities.duration;
import static io.rondo.base.text.Quantities.percent;
import static io.rondo.web.html.Html.tag;
import static io.rondo.web.html.Widgets.badge;
import static io.rondo.web.html.Widgets.fact;
import static io.rondo.web.html.Widgets.facts;
import static io.rondo.web.html.Widgets.legend;
import static io.rondo.web.html.Widgets.notice;
import static io.rondo.web.html.Widgets.row;
import static io.rondo.web.html.Widgets.section;
import static io.rondo.web.html.Widgets.table;

import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.placement.SlotTable;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceReply.NodeState;
import io.rondo.dfs.protocol.NamespaceReply.RingNode;
import io.rondo.dfs.protocol.NamespaceRequest.Disk;
import io.rondo.dfs.protocol.NamespaceRequest.NodeHealth;
import io.rondo.web.html.Area;
import io.rondo.web.html.Html;
import io.rondo.web.html.Page;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The storage nodes, their shares of the ring, and what is being moved or repaired. */
final class StorePage {
    private static final int COLOURS = 7;

    private final NamespaceReply.Ring ring;

    /** Numbers of slots by node: all that it owns, those of them that are moving, and those that it hands over. */
    private final Map<String, Integer> owned = new HashMap<>();

    private final Map<String, Integer> settling = new HashMap<>();
    private final Map<String, Integer> leaving = new HashMap<>();
    private int moving;

    StorePage(NamespaceReply.Ring ring) {
        this.ring = ring;
        for (int slot = 0; slot < SlotTable.SLOTS; slot++) {
            List<NodeInfo> owners = ring.table().owners(slot);
            List<NodeInfo> former = ring.table().formerOwners(slot);
            owners.forEach(node -> owned.merge(node.id(), 1, Integer::sum));
            if (!former.isEmpty()) {
                moving++;
                owners.forEach(node -> settling.merge(node.id(), 1, Integer::sum));
                former.stream()
                        .filter(node -> !owners.contains(node))
                        .forEach(node -> leaving.merge(node.id(), 1, Integer::sum));
            }
        }
    }

    Page page() {
        return Page.of(
                Area.STORE,
                "Store",
                true,
                tag("h1", "Store"),
                facts(
                        fact(
                                "Nodes up",
                                ring.nodes().stream()
                                        .filter(node -> node.state() == NodeState.UP)
                                        .count(),
                                " of ",
                                ring.nodes().size()),
                        fact("Stored, with replicas", bytes(ring.storedBytes())),
                        fact("Free", bytes(ring.freeBytes())),
                        fact(
                                "Replicas of each chunk",
                                ring.table().replicas(),
                                ring.table().replicas() < ring.replication()
                                        ? tag("small", "too few nodes for ", ring.replication())
                                        : null),
                        fact("Lost chunks", ring.lostChunks() == null ? "not counted yet" : count(ring.lostChunks()))),
                verdict(),
                section(
                        "nodes",
                        "Storage nodes",
                        table(
                                List.of(
                                        "Node",
                                        "State",
                                        "Load per processor",
                                        "Disks",
                                        "#Stored",
                                        "#Chunks",
                                        "#Last report"),
                                ring.nodes().stream().map(this::cells),
                                "No node has reported yet.")),
                tag(
                        "div.halves",
                        section("ring", "Ring", shares()),
                        section("repairs", "Moves and repairs", repairs())));
    }

    private static Object disks(NodeHealth health) {
        return health.disks().isEmpty()
                ? bytes(health.freeBytes()) + " free"
                : WorkersPage.disk(
                        health.freeBytes(),
                        health.disks().stream().mapToLong(Disk::sizeBytes).sum());
    }

    private Html verdict() {
        if (!ring.lostJournal().isEmpty()) {
            return notice("failed", ring.lostJournal());
        }
        if (!ring.takesChunks()) {
            return notice("failed", "No node takes chunks: nothing can be written until one does.");
        }
        if (ring.hasLostChunks()) {
            return notice(
                    "failed",
                    "No node has a whole replica of ",
                    count(ring.lostChunks(), "chunk"),
                    ". ",
                    tag("code", "bin/ring fsck"),
                    " names the files.");
        }
        List<String> silent = ring.silentNodes();
        if (!silent.isEmpty()) {
            return notice(
                    "failed",
                    "No report from ",
                    String.join(", ", silent),
                    ". ",
                    tag("code", "bin/ring fsck"),
                    " tells whether files lack replicas.");
        }
        List<String> full = ring.nodes().stream()
                .filter(node -> !node.health().disks().isEmpty()
                        && node.health().disks().stream().allMatch(Disk::full))
                .map(node -> node.node().id())
                .toList();
        if (!full.isEmpty()) {
            return notice(
                    "failed",
                    "No room for new chunks on ",
                    String.join(", ", full),
                    ", so writes may fail. Make room, or lower ",
                    tag("code", "rondo.disk-reserve"),
                    ".");
        }
        return ring.settled() && ring.damagedReplicas() == 0
                ? notice("succeeded", "Every node has what it owns.")
                : notice("warning", "Nodes are being repaired or filled.");
    }

    private List<Object> cells(RingNode node) {
        NodeHealth health = node.health();
        return row(
                row(
                        tag("b", node.node().id()),
                        tag("small", node.node().rpc(), " · rack ", node.node().rack()),
                        node.hasReported() ? tag("small", "version ", health.version()) : null,
                        health.copyLags() ? notice("warning", "Its copy of the namespace lags.") : null,
                        health.volumeFailures().isEmpty() ? null : notice("failed", health.volumeFailures())),
                badge(node.state()),
                Optional.ofNullable(health.load()).map(WorkersPage::load),
                disks(health),
                bytes(health.bytes()),
                count(health.chunks()),
                duration(node.sinceReport()) + " ago");
    }

    /** A node's slots are scattered over the ring, and are drawn side by side. The inner arcs are those that move. */
    private Html shares() {
        int places = owned.values().stream().mapToInt(Integer::intValue).sum();
        List<Html> arcs = new ArrayList<>();
        List<Html> keys = new ArrayList<>();
        int start = 0;
        for (NodeInfo node : ring.table().nodes()) {
            int slots = owned.getOrDefault(node.id(), 0);
            String tone = "c" + keys.size() % COLOURS;
            arcs.add(arc("circle." + tone, 84, start, slots, places));
            arcs.add(arc("circle.warning", 65, start, settling.getOrDefault(node.id(), 0), places));
            keys.add(legend(
                    tone,
                    node.id() + ": " + percent((double) slots / Math.max(1, places)) + ", weight "
                            + decimal(node.weight())));
            start += slots;
        }
        return tag(
                "div.ring",
                tag(
                                "svg",
                                arcs,
                                tag("text.name", count(SlotTable.SLOTS, "slot")),
                                tag("text", "version ", ring.table().version()).with("y", 18))
                        .with("viewBox", "-100 -100 200 200")
                        .with("role", "img")
                        .with("aria-label", "The nodes' shares of the slots"),
                tag("p.legend", keys, moving == 0 ? null : legend("warning", "changing owners")));
    }

    private static Html arc(String selector, int radius, int start, int length, int whole) {
        return length == 0
                ? null
                : tag(selector)
                        .with("r", radius)
                        .with("pathLength", whole)
                        .with("stroke-dasharray", (length - length / 100) + " " + whole)
                        .with("stroke-dashoffset", -start);
    }

    private Html repairs() {
        Stream<RingNode> busy = ring.nodes().stream()
                .filter(node -> node.health().missing() + node.health().damaged() > 0
                        || leaving.containsKey(node.node().id()));
        return tag(
                "div",
                tag(
                        "p",
                        "Slots changing owners: ",
                        count(moving),
                        ". ",
                        ring.lastMoves()
                                .map(moves -> "The last change moved " + count(moves.moved()) + " of "
                                        + count(
                                                (long) SlotTable.SLOTS
                                                        * ring.table().replicas(),
                                                "place") + ".")),
                table(
                        List.of("Node", "#Slots to hand over", "#Chunks to fetch", "#Chunks to repair"),
                        busy.map(node -> row(
                                node.node().id(),
                                count(leaving.getOrDefault(node.node().id(), 0)),
                                count(node.health().missing()),
                                count(node.health().damaged()))),
                        "No node has chunks to fetch or to repair."));
    }
}
