package io.rondo.command;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.StartupWait;
import io.rondo.base.rpc.Address;
import io.rondo.base.security.Certificates;
import io.rondo.base.security.WorkerPool;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Finds the name or address by which other hosts reach a daemon. */
public final class AnnouncedHost {
    private AnnouncedHost() {}

    /**
     * Throws a USER error if no peer could use it. A worker of a pool that listens on all addresses waits until it has
     * a route to a master.
     */
    public static String of(Settings settings, Optional<Certificates> certificates) {
        String bind = settings.text(SettingKey.BIND);
        String host = settings.text(SettingKey.HOST);
        if (certificates.isEmpty()) {
            return Address.canonical(host.isEmpty() ? bind : host);
        }
        if (!WorkerPool.holds(certificates.get().current().own().certificate())) {
            return certificates.get().advertised(bind, host);
        }
        List<Address> masters = masters(settings);
        if (masters.isEmpty()) {
            return bind; // the worker refuses to start, and says why
        }
        if (host.isEmpty() && Address.isWildcard(bind)) {
            host = new StartupWait(LoggerFactory.getLogger(AnnouncedHost.class), "a route to a master")
                    .retrying(() -> addressTowards(masters));
        }
        String announced = certificates.get().advertised(bind, host);
        if ((Address.isLoopback(announced) || Address.isLoopback(bind))
                && !masters.stream().map(Address::host).allMatch(Address::isLoopback)) {
            throw RondoException.user(
                    "bad-address",
                    "This worker would listen on " + bind + " and announce " + announced
                            + ", where other hosts do not reach it. Set "
                            + (Address.isLoopback(bind) ? "rondo.bind to 0.0.0.0 or" : "rondo.host")
                            + " to this host's address.");
        }
        return announced;
    }

    /** Empty if the setting is missing or wrong. */
    private static List<Address> masters(Settings settings) {
        try {
            return Stream.of(settings.text(SettingKey.CLUSTER).split(","))
                    .map(String::strip)
                    .map(Address::parse)
                    .toList();
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    private static String addressTowards(List<Address> masters) {
        List<String> failures = new ArrayList<>();
        for (Address master : masters) {
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.connect(
                        new InetSocketAddress(InetAddress.getByName(master.host()), master.port())); // sends nothing
                return socket.getLocalAddress().getHostAddress();
            } catch (IOException e) {
                failures.add(
                        e instanceof SocketException
                                ? master.host() + ": " + e.getMessage()
                                : "the name " + master.host() + " is not known");
            }
        }
        throw RondoException.retryable(ErrorCode.NO_CLUSTER, String.join("; ", failures) + ".");
    }
}
