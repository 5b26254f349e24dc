package io.rondo.coordination.zookeeper;

import io.rondo.base.metrics.Monitored;
import io.rondo.base.metrics.Readings;
import java.util.Optional;

/**
 * ZooKeeper as a master or storage node sees it. Each scrape times one request, so an idle daemon has a latency too.
 */
record SessionMetrics(ZooKeeperSession session) implements Monitored {
    @Override
    public void read(Readings out) throws Exception {
        boolean connected = session.connected();
        out.flag("rondo_zookeeper_connected", "Whether this daemon is connected to ZooKeeper.", connected);
        if (connected) {
            long begun = System.nanoTime();
            session.sync("/");
            out.gauge(
                    "rondo_zookeeper_latency_seconds",
                    "Time of a request to the leader of the ensemble and back.",
                    (System.nanoTime() - begun) / 1e9);
        }
    }

    @Override
    public Optional<String> problem() {
        return session.connected() ? Optional.empty() : Optional.of("There is no connection to ZooKeeper.");
    }
}
