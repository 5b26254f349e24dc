package io.rondo.dfs.namespace;

import io.rondo.base.metrics.LatencyHistogram;
import io.rondo.base.metrics.Readings;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/** The requests that this node gets as namespace leader, and the store as that leader knows it. */
final class NamespaceMetrics {
    private final Map<Class<?>, LongAdder> requests = new ConcurrentHashMap<>();
    private final LatencyHistogram times = new LatencyHistogram();

    /** Counts a request that was answered or refused. */
    void answered(NamespaceRequest request, long begunNanos) {
        requests.computeIfAbsent(operation(request), any -> new LongAdder()).increment();
        times.add(System.nanoTime() - begunNanos);
    }

    private static Class<?> operation(NamespaceRequest request) {
        if (request instanceof NamespaceRequest.AsJob job) {
            return operation(job.submitter());
        }
        return request instanceof NamespaceRequest.AsUser user ? operation(user.request()) : request.getClass();
    }

    /** @param leader asks the core, and waits for the reply */
    void read(Function<NamespaceRequest, Object> leader, Readings out) {
        requests.forEach((operation, count) -> out.with("operation", operation.getSimpleName())
                .counter("rondo_namespace_requests_total", "Requests to the namespace leader.", count.sum()));
        out.histogram("rondo_namespace_request_seconds", "Time from a request to its reply.", times);

        NamespaceReply.Ring ring = (NamespaceReply.Ring) leader.apply(new NamespaceRequest.DescribeRing());
        ring(ring, out);
        if (ring.lostJournal().isEmpty() && !ring.nodes().isEmpty()) { // otherwise the leader refuses to answer
            NamespaceReply.Summary root = (NamespaceReply.Summary) leader.apply(new NamespaceRequest.Summarize("/"));
            out.gauge("rondo_store_files", "Files in the store.", root.files());
            out.gauge("rondo_store_directories", "Directories in the store.", root.directories());
            out.gauge("rondo_store_file_bytes", "Length of all files, without replicas.", root.bytes());
            NamespaceReply.Done safeMode =
                    (NamespaceReply.Done) leader.apply(new NamespaceRequest.SafeMode(NamespaceRequest.Switch.ASK));
            out.flag("rondo_store_safe_mode", "Whether an administrator has stopped all changes.", safeMode.changed());
        }
    }

    private static void ring(NamespaceReply.Ring ring, Readings out) {
        for (NamespaceReply.NodeState state : NamespaceReply.NodeState.values()) {
            out.with("state", state)
                    .gauge(
                            "rondo_store_nodes",
                            "Storage nodes.",
                            ring.nodes().stream()
                                    .filter(node -> node.state() == state)
                                    .count());
        }
        for (NamespaceReply.RingNode node : ring.nodes()) {
            out.with("node", node.node().id())
                    .with("host", node.node().host())
                    .flag(
                            "rondo_store_node_reporting",
                            "Whether a storage node reports to the leader.",
                            node.state() == NamespaceReply.NodeState.UP
                                    || node.state() == NamespaceReply.NodeState.DRAINING);
        }
        out.flag(
                "rondo_store_moving",
                "Whether chunks are being moved to new owners.",
                ring.table().handingOff());
        out.flag(
                "rondo_store_journal_lost",
                "Whether ZooKeeper's data is older than the nodes'.",
                !ring.lostJournal().isEmpty());
        out.gauge(
                "rondo_store_chunks_lost",
                "Chunks of files of which no node has a whole replica; NaN until they are counted.",
                ring.lostChunks() == null ? Double.NaN : ring.lostChunks().doubleValue());
        out.gauge("rondo_store_skipped_records", "Records of the journal that cannot be applied.", ring.skipped());
    }
}
