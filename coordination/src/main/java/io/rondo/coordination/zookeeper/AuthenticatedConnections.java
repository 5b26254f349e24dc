package io.rondo.coordination.zookeeper;

import io.rondo.base.net.StrangerConnections;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zookeeper.server.NIOServerCnxn;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.ServerCnxn.DisconnectReason;

/**
 * The connections of a ZooKeeper server that serves only clients with the {@link Credential}. Clients that have not
 * shown it get little time and few connections. If there are too many, the oldest connection of the address with the
 * most is closed. So clients with the credential can always connect.
 *
 * <p>Public, as ZooKeeper creates it by the name of the class.
 */
public final class AuthenticatedConnections extends NIOServerCnxnFactory {
    /** The maximum number of connections that have not shown the credential. */
    static final int MAX_UNAUTHENTICATED = 200;

    /** Connections that have not shown the credential, the oldest first. */
    private final Set<AuthenticatedConnection> unauthenticated = new LinkedHashSet<>();

    private volatile Credential credential;

    /** Serves all clients unless {@link #requireSecret} is called before the first connection is accepted. */
    public AuthenticatedConnections() {}

    /**
     * Serves only clients with the credential that follows from this secret. Serves all clients if the secret is
     * empty.
     */
    void requireSecret(byte[] secret) {
        credential = secret.length == 0 ? null : new Credential(secret);
    }

    @Override
    protected NIOServerCnxn createConnection(SocketChannel socket, SelectionKey key, SelectorThread selector)
            throws IOException {
        return credential == null
                ? super.createConnection(socket, key, selector)
                : new AuthenticatedConnection(zkServer, socket, key, this, selector, credential);
    }

    /**
     * Called when a connection begins and after each packet, to extend the connection's time. Before authentication
     * only the first call does that.
     */
    @Override
    public void touchCnxn(NIOServerCnxn connection) {
        if (!(connection instanceof AuthenticatedConnection candidate) || candidate.isAuthenticated()) {
            super.touchCnxn(connection);
        } else if (candidate.isNextPacketTooLong()) {
            candidate.close(DisconnectReason.IO_EXCEPTION);
        } else if (isNew(candidate)) {
            super.touchCnxn(connection);
            closeExcess();
        }
    }

    private boolean isNew(AuthenticatedConnection connection) {
        synchronized (unauthenticated) {
            return unauthenticated.add(connection);
        }
    }

    private void closeExcess() {
        AuthenticatedConnection oldest;
        synchronized (unauthenticated) {
            if (unauthenticated.size() <= MAX_UNAUTHENTICATED) {
                return;
            }
            Map<InetAddress, Long> counts = unauthenticated.stream()
                    .collect(Collectors.groupingBy(AuthenticatedConnection::address, Collectors.counting()));
            long most =
                    counts.values().stream().mapToLong(Long::longValue).max().orElseThrow();
            oldest = unauthenticated.stream()
                    .filter(connection -> counts.get(connection.address()) == most)
                    .findFirst()
                    .orElseThrow();
        }

        oldest.close(DisconnectReason.CLIENT_CNX_LIMIT);
    }

    @Override
    public boolean removeCnxn(NIOServerCnxn connection) {
        remove(connection);
        boolean wasOpen = super.removeCnxn(connection);
        if (wasOpen && connection instanceof AuthenticatedConnection closed && !closed.isAuthenticated()) {
            StrangerConnections.add();
        }
        return wasOpen;
    }

    /** Called when a connection is closed or authenticated. */
    void remove(NIOServerCnxn connection) {
        synchronized (unauthenticated) {
            unauthenticated.remove(connection);
        }
    }
}
