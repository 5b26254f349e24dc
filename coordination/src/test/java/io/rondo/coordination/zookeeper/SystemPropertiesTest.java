package io.rondo.coordination.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Test;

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
}
