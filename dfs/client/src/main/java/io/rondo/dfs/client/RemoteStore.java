package io.rondo.dfs.client;

import io.rondo.base.config.RunningMiniclusters;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.config.UserHome;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.net.Tls;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.FirstAnswer;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcClient;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.grpc.GrpcNetwork;
import io.rondo.base.security.RevocationExchange;
import io.rondo.base.security.Secrets;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.base.transfer.TcpBulkNetwork;
import io.rondo.dfs.protocol.UserIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A client's connection to a cluster: its networks and its store. */
public final class RemoteStore implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private final Closer parts = new Closer();
    private final List<Address> addresses;
    /** Present if no secrets are configured, and a minicluster of this user has left some for an address. */
    private final Optional<Path> leftByMinicluster;

    private final boolean secretsAreNamed;
    private final Secrets secrets;
    private final RpcNetwork rpc;
    private final BulkNetwork bulk;
    private final StoreSettings storeSettings;
    private final RondoFileStore store;

    private RemoteStore(PeerRole role, String cluster, Settings settings, UserIdentity user) {
        addresses = addresses(cluster);
        secretsAreNamed = settings.has(SettingKey.SECRETS);
        leftByMinicluster = addresses.stream()
                .flatMap(address -> address.host().equalsIgnoreCase("localhost")
                        ? Stream.of(address, new Address("127.0.0.1", address.port()))
                        : Stream.of(address))
                .map(RemoteStore::secretsDirectory)
                .filter(directory -> !secretsAreNamed && Files.isDirectory(directory))
                .findFirst();
        secrets = Secrets.named(settings)
                .or(() -> leftByMinicluster.map(Secrets::load))
                .orElseGet(() -> ofUser(role));
        rpc = parts.add(new GrpcNetwork(role, secrets));
        bulk = parts.add(new TcpBulkNetwork(role, secrets));
        storeSettings = new StoreSettings(
                settings.number(SettingKey.REPLICATION),
                settings.number(SettingKey.WRITE_QUORUM),
                settings.bytes(SettingKey.CHUNK_SIZE),
                TIMEOUT);
        store = storeOf(user);
        secrets.certificates(role).ifPresent(own -> parts.add(new RevocationExchange(own, rpc, () -> addresses)));
    }

    /** A worker may start before the other daemons, and so makes the user's secrets. They stay on this machine. */
    private Secrets ofUser(PeerRole role) {
        if (!addresses.stream().allMatch(address -> Address.isLoopback(address.host()))) {
            return Secrets.none();
        }
        return role == PeerRole.WORKER || Files.isDirectory(Secrets.userDirectory())
                ? Secrets.ofUser()
                : Secrets.none();
    }

    /** Another client of the store on the same connections, which is closed with them. */
    public RondoFileStore storeOf(UserIdentity user) {
        return parts.add(RondoFileStore.connect(addresses, rpc, bulk, storeSettings, user));
    }

    public Secrets secrets() {
        return secrets;
    }

    /** Connects as a role. {@code cluster} is one or several addresses, separated by commas. */
    public static RemoteStore open(PeerRole role, String cluster, Settings settings) {
        return open(role, cluster, settings, UserIdentity.ofProcess());
    }

    /** Connects for a given user. */
    public static RemoteStore open(PeerRole role, String cluster, Settings settings, UserIdentity user) {
        return new RemoteStore(role, cluster, settings, user);
    }

    /** Parses addresses with commas between, or the name of the user's minicluster. Throws USER {@code bad-address}. */
    public static List<Address> addresses(String cluster) {
        try {
            return Arrays.stream(RunningMiniclusters.require(cluster).split(","))
                    .map(String::strip)
                    .map(Address::parse)
                    .toList();
        } catch (IllegalArgumentException e) {
            throw RondoException.user(
                    "bad-address",
                    "The cluster's address must be host:port, with commas between several, or mini, not " + cluster
                            + ".");
        }
    }

    /** The directory in which a minicluster of this user stores the client's secret for an address. */
    public static Path secretsDirectory(Address address) {
        return UserHome.directory().resolve("clusters").resolve(address.host() + "_" + address.port());
    }

    /**
     * Requires that a cluster answers. Throws RETRYABLE {@code no-cluster} if no address answers in time. Throws the
     * failure itself if the cluster refuses this client, or if this process cannot even ask.
     */
    public RemoteStore mustAnswer() {
        try {
            describe();
            return this;
        } catch (RondoException e) {
            close();
            if (e.getCause() instanceof LinkageError broken) {
                throw broken;
            }
            throw explained(e);
        }
    }

    /** The cluster's daemons and leaders, as the first master that answers knows them. */
    public ClusterProtocol.ClusterView describe() {
        return RpcClient.result(FirstAnswer.of(
                addresses,
                master -> rpc.client(master)
                        .call(ClusterProtocol.DESCRIBE, new ClusterProtocol.Describe(), CONNECT_TIMEOUT)));
    }

    private RondoException explained(RondoException failure) {
        if (leftByMinicluster.isPresent()
                && (failure.is(ErrorCode.NOT_AUTHENTICATED) || failure.is(ErrorCode.HANDSHAKE_FAILED))) {
            return new RondoException(
                    ErrorKind.USER,
                    ErrorCode.NOT_AUTHENTICATED,
                    failure.getMessage() + " This client used what a minicluster left in " + leftByMinicluster.get()
                            + ". If that minicluster is gone, remove the directory.",
                    failure);
        }
        if (failure.is(ErrorCode.NOT_AUTHENTICATED) && !secretsAreNamed) {
            return new RondoException(
                    failure.kind(),
                    failure.code(),
                    "The cluster at " + addresses + " requires a secret that this client lacks. Run the command as the"
                            + " user who started the cluster. Or get a copy of client.secret from that user, and set "
                            + SettingKey.SECRETS.key() + " to the directory that holds it.",
                    failure);
        }
        if (failure.is(ErrorCode.HANDSHAKE_FAILED)) {
            return new RondoException(ErrorKind.USER, ErrorCode.NOT_AUTHENTICATED, failure.getMessage(), failure);
        }
        if (failure.is(ErrorCode.UNREACHABLE)
                && rpc.principal().isEmpty()
                && addresses.stream().anyMatch(Tls::isSpokenAt)) {
            return new RondoException(
                    ErrorKind.USER,
                    ErrorCode.NOT_AUTHENTICATED,
                    "The cluster at " + addresses
                            + " requires a certificate, and this client has none. An administrator makes a "
                            + "bundle with bin/secrets user NAME; set "
                            + SettingKey.SECRETS.key() + " to its directory.",
                    failure);
        }
        if (failure.kind() != ErrorKind.RETRYABLE && !failure.is(ErrorCode.NO_SUCH_METHOD)) {
            return failure;
        }
        return new RondoException(
                ErrorKind.RETRYABLE,
                ErrorCode.NO_CLUSTER,
                "No cluster answers at " + addresses + ". Check the address, or start one with bin/minicluster.",
                failure);
    }

    public List<Address> addresses() {
        return addresses;
    }

    public RpcNetwork rpc() {
        return rpc;
    }

    public RondoFileStore store() {
        return store;
    }

    @Override
    public void close() {
        parts.close();
    }
}
