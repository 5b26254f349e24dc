package io.rondo.base.net;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.lifecycle.RepeatedTask;
import io.rondo.base.time.Clock;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Bounds the connections of one port.
 *
 * <ul>
 *   <li>A connection has ten seconds to authenticate, however many bytes it sends.
 *   <li>Unauthenticated and authenticated connections have separate limits, so strangers take nothing from others.
 *   <li>A new connection is never turned away. Beyond a limit, the address or account with the most connections loses
 *       its oldest one.
 *   <li>A connection is closed when its certificate is revoked or expires.
 * </ul>
 *
 * <p>A connection is known by its remote address and port. Thread-safe.
 */
public final class ConnectionLimits implements AutoCloseable {
    static final int MAX_UNAUTHENTICATED = 500;
    static final Duration AUTHENTICATION_TIME = Duration.ofSeconds(10);
    private static final long CHECK_SECONDS = 2;

    private final Clock clock;
    private final boolean needsCertificate;
    private final Pool unauthenticated = new Pool(MAX_UNAUTHENTICATED);
    private final Pool authenticated;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("connection-limits"));

    /** @param check throws a RondoException when the connection must end */
    private record Connection(SocketAddress remote, String holder, AutoCloseable socket, Runnable check) {}

    public ConnectionLimits(int maxAuthenticated, Clock clock) {
        this(maxAuthenticated, clock, false);
    }

    /** @param needsCertificate whether a connection that ends unauthenticated is logged as refused */
    public ConnectionLimits(int maxAuthenticated, Clock clock, boolean needsCertificate) {
        this.needsCertificate = needsCertificate;
        this.clock = clock;
        this.authenticated = new Pool(maxAuthenticated);
        timer.scheduleWithFixedDelay(
                RepeatedTask.loggingFailures(this::checkAll), CHECK_SECONDS, CHECK_SECONDS, TimeUnit.SECONDS);
    }

    /**
     * Registers a new connection. An earlier one from the same address and port is closed: it may be alive at another
     * address of this host, and could no longer be checked.
     */
    public void accepted(InetSocketAddress remote, AutoCloseable socket) {
        long deadline = clock.nanos() + AUTHENTICATION_TIME.toNanos();
        Connection connection = new Connection(remote, remote.getAddress().getHostAddress(), socket, () -> {
            if (clock.nanos() - deadline > 0) {
                throw RondoException.user(ErrorCode.NOT_AUTHENTICATED, "It has not authenticated in time.");
            }
        });
        Optional<Connection> excess;
        Optional<Connection> earlier;
        synchronized (this) {
            earlier = unauthenticated.remove(remote).or(() -> authenticated.remove(remote));
            excess = unauthenticated.add(connection);
        }
        earlier.ifPresent(ConnectionLimits::closeSocket);
        excess.ifPresent(oldest -> end(oldest, "There are too many unauthenticated connections."));
    }

    /**
     * Notes that a connection has authenticated. Only the first call for it has an effect.
     *
     * @param check is run every few seconds, and throws a RondoException when the credential is no longer valid
     */
    public void authenticated(SocketAddress remote, String account, Runnable check) {
        Optional<Connection> excess;
        synchronized (this) {
            excess = unauthenticated
                    .remove(remote)
                    .flatMap(known -> authenticated.add(new Connection(remote, account, known.socket(), check)));
        }
        excess.ifPresent(oldest -> end(oldest, oldest.holder() + " has too many connections."));
    }

    /** Whether the next connection that authenticates will replace another. */
    public synchronized boolean isFull() {
        return authenticated.byRemote.size() >= authenticated.max;
    }

    /** Forgets a connection, but not a later one from its address and port. Idempotent. */
    public synchronized void closed(SocketAddress remote, AutoCloseable socket) {
        for (Pool pool : List.of(unauthenticated, authenticated)) {
            Connection known = pool.byRemote.get(remote);
            if (known != null && known.socket().equals(socket)) {
                pool.remove(remote);
                if (pool == unauthenticated) {
                    StrangerConnections.add();
                }
                if (needsCertificate && pool.equals(unauthenticated)) {
                    RefusalLog.refused(remote, "Its connection ended before it had shown a valid certificate.");
                }
            }
        }
    }

    /** Closes an authenticated connection that has broken another limit. */
    public void disconnect(SocketAddress remote, String why) {
        Optional<Connection> known;
        synchronized (this) {
            known = authenticated.remove(remote);
        }
        known.ifPresent(connection -> end(connection, why));
    }

    void checkAll() {
        for (Pool pool : List.of(unauthenticated, authenticated)) {
            for (Connection connection : connections(pool)) {
                try {
                    connection.check().run();
                } catch (RondoException e) {
                    if (remove(pool, connection)) {
                        end(connection, e.getMessage());
                    }
                }
            }
        }
    }

    private synchronized List<Connection> connections(Pool pool) {
        return List.copyOf(pool.byRemote.values());
    }

    private synchronized boolean remove(Pool pool, Connection connection) {
        return connection.equals(pool.byRemote.get(connection.remote()))
                && pool.remove(connection.remote()).isPresent();
    }

    private static void end(Connection connection, String why) {
        RefusalLog.refused(connection.remote(), why);
        StrangerConnections.add();

        closeSocket(connection);
    }

    private static void closeSocket(Connection connection) {
        try (Closer closer = new Closer()) {
            closer.add(connection.socket()); // a failure to close is only logged
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }

    private static final class Pool {
        private final int max;
        private final Map<SocketAddress, Connection> byRemote = new HashMap<>();
        /** The oldest first, both holders and their connections. */
        private final Map<String, Set<SocketAddress>> byHolder = new LinkedHashMap<>();

        Pool(int max) {
            this.max = max;
        }

        /** Returns the connection that was removed to make room. */
        Optional<Connection> add(Connection connection) {
            byRemote.put(connection.remote(), connection);
            byHolder.computeIfAbsent(connection.holder(), any -> new LinkedHashSet<>())
                    .add(connection.remote());
            return byRemote.size() <= max
                    ? Optional.empty()
                    : remove(Collections.max(byHolder.values(), Comparator.comparingInt(Set::size))
                            .iterator()
                            .next());
        }

        Optional<Connection> remove(SocketAddress remote) {
            Connection removed = byRemote.remove(remote);
            if (removed != null) {
                Set<SocketAddress> others = byHolder.get(removed.holder());
                others.remove(remote);
                if (others.isEmpty()) {
                    byHolder.remove(removed.holder());
                }
            }
            return Optional.ofNullable(removed);
        }
    }
}
