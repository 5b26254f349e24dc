package io.rondo.coordination.zookeeper;

import org.apache.zookeeper.client.ZKClientConfig;

/**
 * The settings of a ZooKeeper client that the system properties give. ZooKeeper's own class asks its TLS code for their
 * names, which reads the JDK's trusted certificates and takes a tenth of a second, even if the client uses no TLS.
 */
final class SystemClientConfig extends ZKClientConfig {
    @Override
    protected void handleBackwardCompatibility() {
        for (String name : System.getProperties().stringPropertyNames()) {
            if (name.startsWith("zookeeper.") || name.equals(JUTE_MAXBUFFER) || name.equals(JGSS_NATIVE)) {
                setProperty(name, System.getProperty(name));
            }
        }
    }
}
