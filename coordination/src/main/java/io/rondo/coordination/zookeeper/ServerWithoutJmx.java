package io.rondo.coordination.zookeeper;

import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

/** A server that neither registers beans nor reads those of the JVM for its gauges, since starting JMX takes longer than starting the server. */
final class ServerWithoutJmx extends ZooKeeperServer {
    ServerWithoutJmx(FileTxnSnapLog storage) {
        super(storage, ServerDefaults.TICK_MILLIS, "");
    }

    @Override
    protected void registerJMX() {}

    @Override
    protected void registerMetrics() {}

    @Override
    protected void unregisterMetrics() {}
}
