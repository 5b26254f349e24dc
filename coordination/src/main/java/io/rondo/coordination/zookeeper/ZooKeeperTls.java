package io.rondo.coordination.zookeeper;

import io.rondo.base.security.Bundle;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.zookeeper.ClientCnxnSocketNetty;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.StaticHostProvider;
import org.apache.zookeeper.client.ZKClientConfig;

/** The settings of ZooKeeper's own TLS for a bundle. A client reads the files again for each connection. */
final class ZooKeeperTls {
    private ZooKeeperTls() {}

    static ZKClientConfig clientConfig(Optional<Bundle> bundle) {
        ZKClientConfig config = new SystemClientConfig();
        if (bundle.isPresent()) {
            config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
            config.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, ClientCnxnSocketNetty.class.getName());
            configure("zookeeper.ssl.", bundle.get(), config::setProperty);
        }
        return config;
    }

    /**
     * Keeps each server's name as it was given. ZooKeeper would compare certificates with the result of a reverse
     * lookup.
     */
    static StaticHostProvider hosts(String connectString) {
        return new StaticHostProvider(new ConnectStringParser(connectString).getServerAddresses(), name -> {
            InetAddress[] addresses = InetAddress.getAllByName(name);
            for (int i = 0; i < addresses.length; i++) {
                addresses[i] = InetAddress.getByAddress(name, addresses[i].getAddress());
            }
            return addresses;
        });
    }

    static void configure(String prefix, Bundle bundle, BiConsumer<String, String> properties) {
        properties.accept(
                prefix + "keyStore.location", bundle.key().toAbsolutePath().toString());
        properties.accept(prefix + "keyStore.type", "PEM");
        properties.accept(
                prefix + "trustStore.location",
                bundle.authorities().toAbsolutePath().toString());
        properties.accept(prefix + "trustStore.type", "PEM");
        // ZooKeeper's default context is one of TLS 1.2, which cannot enable a later version.
        properties.accept(prefix + "protocol", "TLSv1.3");
        properties.accept(prefix + "enabledProtocols", "TLSv1.3");
    }
}
