package io.rondo.base.rpc.grpc;

import io.grpc.HttpConnectProxiedSocketAddress;
import io.grpc.ProxiedSocketAddress;
import io.grpc.ProxyDetector;
import io.rondo.base.log.Warnings;
import java.io.IOException;
import java.net.Authenticator;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.function.Supplier;

/**
 * Uses Java's proxy for HTTPS only for a daemon that cannot be reached directly. On macOS, Java takes that proxy from the system,
 * and an office's proxy refuses a cluster's ports. gRPC asks on the thread that resolves names, which may block.
 *
 * @param selector gives null if Java has none
 */
record DirectFirst(Supplier<ProxySelector> selector) implements ProxyDetector {
    private static final int PROBE_MILLIS = 1_000;

    @Override
    public ProxiedSocketAddress proxyFor(SocketAddress address) {
        if (!(address instanceof InetSocketAddress daemon)
                || !(configuredFor(daemon).address() instanceof InetSocketAddress proxy)
                || isReachable(daemon)) {
            return null;
        }
        Warnings.notice(daemon.getHostString() + ":" + daemon.getPort()
                + " cannot be reached directly, so Java's proxy " + proxy.getHostString() + ":" + proxy.getPort()
                + " is tried. The property http.nonProxyHosts exempts hosts.");
        InetSocketAddress resolved = resolved(proxy);
        if (resolved.isUnresolved()) {
            return null;
        }
        var route = HttpConnectProxiedSocketAddress.newBuilder()
                .setTargetAddress(daemon)
                .setProxyAddress(resolved);
        PasswordAuthentication login = Authenticator.requestPasswordAuthentication(
                proxy.getHostString(),
                resolved.getAddress(),
                proxy.getPort(),
                "https",
                "",
                null,
                null,
                Authenticator.RequestorType.PROXY);
        if (login != null) {
            route.setUsername(login.getUserName()).setPassword(new String(login.getPassword()));
        }
        return route.build();
    }

    private Proxy configuredFor(InetSocketAddress daemon) {
        ProxySelector proxies = selector.get();
        try {
            return proxies == null
                    ? Proxy.NO_PROXY
                    : proxies.select(new URI("https", null, daemon.getHostString(), daemon.getPort(), null, null, null))
                            .get(0);
        } catch (URISyntaxException e) {
            return Proxy.NO_PROXY;
        }
    }

    private static boolean isReachable(InetSocketAddress daemon) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(resolved(daemon), PROBE_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static InetSocketAddress resolved(InetSocketAddress address) {
        return new InetSocketAddress(address.getHostString(), address.getPort());
    }
}
