package io.rondo.base.rpc.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.grpc.HttpConnectProxiedSocketAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class DirectFirstTest {
    @Test
    void theProxyIsOnlyForADaemonThatCannotBeReachedDirectly() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket proxy = new ServerSocket(0, 1, loopback);
                ServerSocket daemon = new ServerSocket(0, 1, loopback);
                Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(loopback, 0));
            DirectFirst routes =
                    new DirectFirst(() -> ProxySelector.of((InetSocketAddress) proxy.getLocalSocketAddress()));

            assertNull(routes.proxyFor(daemon.getLocalSocketAddress()));
            var route = (HttpConnectProxiedSocketAddress) routes.proxyFor(notListening.getLocalSocketAddress());
            assertEquals(proxy.getLocalSocketAddress(), route.getProxyAddress());
        }
    }
}
