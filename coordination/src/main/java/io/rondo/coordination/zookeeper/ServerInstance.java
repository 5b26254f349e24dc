package io.rondo.coordination.zookeeper;

import io.rondo.base.log.StateLog;
import java.io.IOException;
import org.apache.zookeeper.server.ZooKeeperServer;

/** One run of a ZooKeeper server. */
interface ServerInstance extends AutoCloseable {
    /** Returns why the server must be restarted, or null. */
    IOException failure();

    /** Returns the server's part in its ensemble, for the log. */
    default StateLog.State state() {
        return StateLog.State.fine("serves alone");
    }

    /** Returns what serves clients; null during an election. Does not block. */
    ZooKeeperServer server();

    @Override
    void close();
}
