package io.rondo.coordination.zookeeper;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class QuicklyClosingZooKeeperTest {
    @Test
    @Timeout(30)
    @SuppressWarnings("try") // close throws InterruptedException
    void closeReturnsEvenIfThatOfZooKeeperIsStuck(@TempDir Path directory) throws Exception {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory, 0)) {
            CountDownLatch connected = new CountDownLatch(1);
            ZooKeeper client = new QuicklyClosingZooKeeper(
                    server.connectString(), 2_000, event -> connected.countDown(), false, new ZKClientConfig());
            connected.await();
            synchronized (client) { // ZooKeeper's close needs this monitor
                client.close();
            }
            client.close();
            assertFalse(client.getState().isAlive());
        }
    }
}
