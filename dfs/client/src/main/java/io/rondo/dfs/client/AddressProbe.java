package io.rondo.dfs.client;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.net.Tls;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.security.Certificates;
import io.rondo.base.security.Secrets;
import io.rondo.base.time.Clock;
import io.rondo.base.transfer.BulkClient;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.base.transfer.TcpBulkNetwork;
import io.rondo.dfs.client.CheckProtocol.Cause;
import io.rondo.dfs.client.CheckProtocol.Failure;
import io.rondo.dfs.client.CheckProtocol.Order;
import io.rondo.dfs.client.CheckProtocol.Port;
import io.rondo.dfs.client.CheckProtocol.Result;
import io.rondo.dfs.client.CheckProtocol.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * Tries addresses from this process, with its own credentials. A plain connection tells a wrong name from a closed
 * port. Then a request in the port's own protocol shows whether both sides accept each other.
 */
public final class AddressProbe {
    private static final int CONNECT_MILLIS = 4_000;

    /** The first handshakes of a process take seconds on a busy host. */
    private static final Duration TIMEOUT = Duration.ofSeconds(12);

    private static final int THREADS = 32;

    /** So that a result fits into a message. */
    private static final int MAX_FAILURES = 100;

    private final PeerRole role;
    private final Secrets secrets;
    private final RpcNetwork rpc;
    private final List<Target> zooKeeper;

    public AddressProbe(PeerRole role, Secrets secrets, RpcNetwork rpc, Settings settings) {
        this.role = role;
        this.secrets = secrets;
        this.rpc = rpc;
        this.zooKeeper = Stream.of(
                        settings.text(SettingKey.ZOOKEEPER).split("/", 2)[0].split(",", -1))
                .map(String::strip)
                .filter(server -> !server.isEmpty())
                .map(server -> new Target(Port.ZOOKEEPER, server.matches(".*:\\d+") ? server : server + ":2181"))
                .toList();
    }

    /** With the credentials that the settings name. */
    static AddressProbe of(PeerRole role, Settings settings, RpcNetwork rpc) {
        Secrets secrets = Secrets.ofDaemon(settings);
        return new AddressProbe(role, secrets, rpc, settings);
    }

    /** Tries those of the order's addresses, and of its own ZooKeeper servers, that this role uses. Blocks. */
    public Result run(Order order, PeerRole announced, String name) {
        List<Target> targets = Stream.concat(zooKeeper.stream(), order.targets().stream())
                .filter(target -> target.port().isUsedBy(announced))
                .distinct()
                .toList();
        Executor threads = new DaemonThreads("check").atMost(THREADS);
        List<Failure> failures;
        try (BulkNetwork bulk = new TcpBulkNetwork(role, secrets)) {
            List<CompletableFuture<Optional<Failure>>> tries = targets.stream()
                    .map(target -> CompletableFuture.supplyAsync(() -> attempt(target, bulk), threads))
                    .toList();
            failures = tries.stream().flatMap(one -> one.join().stream()).toList();
        }
        Long expiry = secrets.certificates(role)
                .map(own -> own.current().own().expiry().toEpochMilli())
                .orElse(null);
        return new Result(
                order.id(),
                announced,
                name,
                targets.size(),
                failures.subList(0, Math.min(MAX_FAILURES, failures.size())),
                expiry,
                Clock.SYSTEM.millis());
    }

    private Optional<Failure> attempt(Target target, BulkNetwork bulk) {
        Address address;
        try {
            address = Address.parse(target.address());
        } catch (IllegalArgumentException e) {
            return failed(target, Cause.UNKNOWN_NAME, "It is no host:port. Correct the setting that names it.");
        }
        return connect(target, address).or(() -> request(target, address, bulk));
    }

    private static Optional<Failure> connect(Target target, Address address) {
        InetSocketAddress resolved = new InetSocketAddress(address.host(), address.port());
        if (resolved.isUnresolved()) {
            return failed(
                    target,
                    Cause.UNKNOWN_NAME,
                    "The name " + address.host()
                            + " is not known there. Add it to DNS or /etc/hosts, or correct rondo.host or the setting that names it.");
        }
        String ip = resolved.getAddress().getHostAddress();
        String place = "port " + address.port() + " of " + ip;
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(resolved, CONNECT_MILLIS);
            return Optional.empty();
        } catch (SocketTimeoutException e) {
            return failed(
                    target,
                    Cause.CLOSED_PORT,
                    "Nothing answers on " + place
                            + ". Open the port in the firewall, or check that the host is up and has this address.");
        } catch (IOException e) {
            boolean leadsHome =
                    resolved.getAddress().isLoopbackAddress() && !address.host().matches("localhost|[\\d.]+|.*:.*");
            return leadsHome
                    ? failed(
                            target,
                            Cause.UNKNOWN_NAME,
                            "The name " + address.host() + " stands for " + ip
                                    + " there, where nothing listens. Correct /etc/hosts.")
                    : failed(
                            target,
                            Cause.CLOSED_PORT,
                            "The connection to " + place + " fails (" + e.getMessage()
                                    + "). Check that the daemon runs and listens on this address (rondo.bind), and the firewall.");
        }
    }

    private Optional<Failure> request(Target target, Address address, BulkNetwork bulk) {
        try {
            switch (target.port()) {
                case MASTER, STORAGE ->
                    rpc.client(address).await(ClusterProtocol.DESCRIBE, new ClusterProtocol.Describe(), TIMEOUT);
                case STORAGE_DATA -> askForNothing(bulk.client(address));
                case SHUFFLE -> askForNothing(bulk.workerClient(address));
                case ZOOKEEPER -> shakeHands(address);
                case WEB -> {} // browsers decide whom they trust
            }
            return Optional.empty();
        } catch (RondoException e) {
            return failed(target, causeOf(e), e.getMessage());
        } catch (IOException e) {
            Optional<RondoException> refusal = Tls.refusal(e, address.toString());
            return refusal.isPresent()
                    ? failed(target, Cause.CERTIFICATE, refusal.get().getMessage())
                    : failed(
                            target,
                            Cause.NO_ANSWER,
                            "It takes the connection, but does not answer (" + e.getMessage()
                                    + "). The daemon hangs, or another program has this port.");
        }
    }

    private static Cause causeOf(RondoException failure) {
        if (failure.is(ErrorCode.HANDSHAKE_FAILED) || failure.is(ErrorCode.NOT_AUTHENTICATED)) {
            return Cause.CERTIFICATE;
        }
        return failure.kind() == ErrorKind.RETRYABLE ? Cause.NO_ANSWER : Cause.REFUSED;
    }

    /** Every server refuses an empty request. It has accepted this process unless that is its reason. */
    private static void askForNothing(BulkClient server) throws IOException {
        try {
            server.read(new byte[0], TIMEOUT).close();
        } catch (RondoException e) {
            if (e.is(ErrorCode.NOT_AUTHENTICATED) || e.is(ErrorCode.WRONG_VERSION)) {
                throw e;
            }
        }
    }

    private void shakeHands(Address server) {
        Optional<RondoException> refusal = secrets.zooKeeperBundle()
                .flatMap(bundle ->
                        Tls.refusalAt(server, Certificates.load(bundle).current()));
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }

    private static Optional<Failure> failed(Target target, Cause cause, String why) {
        return Optional.of(new Failure(target, cause, why));
    }
}
