package io.rondo.coordination.zookeeper;

import io.rondo.base.metrics.Monitored;
import io.rondo.base.metrics.Readings;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.quorum.LearnerZooKeeperServer;

/**
 * The metrics and health of a ZooKeeper server.
 *
 * @param run gives the current run, or null between two runs
 */
record ZooKeeperMetrics(Supplier<ServerInstance> run) implements Monitored {
    private Optional<ZooKeeperServer> serving() {
        return Optional.ofNullable(run.get()).map(ServerInstance::server).filter(ZooKeeperServer::isRunning);
    }

    @Override
    public void read(Readings out) {
        Optional<ZooKeeperServer> serving = serving();
        out.flag(
                "rondo_zookeeper_serving",
                "Whether this server is part of a majority, and serves.",
                serving.isPresent());
        serving.ifPresent(server -> {
            out.flag(
                    "rondo_zookeeper_leading",
                    "Whether this server leads its ensemble.",
                    !(server instanceof LearnerZooKeeperServer));
            out.gauge("rondo_zookeeper_connections", "Connections of clients.", server.getNumAliveConnections());
            out.gauge(
                    "rondo_zookeeper_outstanding_requests",
                    "Requests that are not answered yet.",
                    server.getOutstandingRequests());
            out.counter(
                    "rondo_zookeeper_requests_total",
                    "Requests of clients.",
                    server.serverStats().getPacketsReceived());
            out.gauge(
                    "rondo_zookeeper_nodes",
                    "Nodes in ZooKeeper's tree.",
                    server.getZKDatabase().getNodeCount());
            out.gauge(
                    "rondo_zookeeper_data_bytes",
                    "Approximate size of the tree.",
                    server.getZKDatabase().getDataTree().cachedApproximateDataSize());
        });
    }

    @Override
    public Optional<String> problem() {
        return serving().isPresent()
                ? Optional.empty()
                : Optional.of("ZooKeeper does not serve: it finds no majority, or cannot write to its disk.");
    }
}
