package io.rondo.coordination.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ZooKeeper takes settings from the system properties, which all servers and clients of a process share. */
class SystemPropertiesTest {
    @Test
    void aClientGetsThoseThatZooKeepersOwnSettingsHave() {
        String name = ZKClientConfig.ZK_SASL_CLIENT_USERNAME;
        System.setProperty(name, "keeper");
        try {
            assertEquals("keeper", new SystemClientConfig().getProperty(name));
        } finally {
            System.clearProperty(name);
        }
    }

    @Test
    void anUnsyncedLogDoesNotChangeLaterOnes(@TempDir Path directory) throws IOException {
        String before = System.getProperty("zookeeper.forceSync");

        FailStopStorage.unsynced(directory).close();

        assertEquals(before, System.getProperty("zookeeper.forceSync"));
    }
}
