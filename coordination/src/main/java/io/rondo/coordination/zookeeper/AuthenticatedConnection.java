package io.rondo.coordination.zookeeper;

import io.rondo.base.net.RefusalLog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.NIOServerCnxn;
import org.apache.zookeeper.server.NIOServerCnxnFactory.SelectorThread;
import org.apache.zookeeper.server.ZooKeeperServer;

/**
 * A connection whose client must show the credential before it gets anything, even a session. A client that begins a
 * session sends the credential in its first packet, where a client that resumes a session sends the session's
 * password. A client that resumes a session must show the credential before its first request.
 *
 * <p>Without this, strangers could make each server of the ensemble write to its disk, as it does for each session.
 * They could also resume and end the sessions of others, as session ids are consecutive and the passwords follow from
 * them.
 *
 * <p>A client with the credential has all rights, whatever the access list of a node says. So access lists from a
 * time when the server was open, or had another secret, lock no member out.
 */
final class AuthenticatedConnection extends NIOServerCnxn {
    /** The scheme of identities to which ZooKeeper refuses nothing. */
    static final String ALL_RIGHTS = "super";

    /** The maximum size of a packet before the client has shown the credential. */
    private static final int MAX_BYTES = 1_024;

    /**
     * The position of the session id in the first packet: after the version, the last transaction seen and the
     * timeout.
     */
    private static final int SESSION_AT = Integer.BYTES + Long.BYTES + Integer.BYTES;

    private static final int PASSWORD_AT = SESSION_AT + Long.BYTES;

    /** A session id that no server assigns. */
    private static final long NO_SESSION = 1;

    private final AuthenticatedConnections connections;
    private final InetAddress address;
    private final Credential credential;
    private boolean firstPacketSeen;
    private volatile boolean authenticated;

    AuthenticatedConnection(
            ZooKeeperServer server,
            SocketChannel socket,
            SelectionKey key,
            AuthenticatedConnections connections,
            SelectorThread selector,
            Credential credential)
            throws IOException {
        super(server, socket, key, connections, selector);
        this.connections = connections;
        this.address = ((InetSocketAddress) socket.getRemoteAddress()).getAddress();
        this.credential = credential;
    }

    InetAddress address() {
        return address;
    }

    /** Returns true if the client has shown the credential. */
    boolean isAuthenticated() {
        return authenticated;
    }

    /**
     * Returns true if the next packet is longer than allowed before authentication. The server would reserve memory
     * for it.
     */
    boolean isNextPacketTooLong() {
        return incomingBuffer.capacity() > MAX_BYTES;
    }

    /** Called with each packet before it is read. */
    @Override
    protected void packetReceived(long bytes) {
        super.packetReceived(bytes);
        if (!firstPacketSeen && bytes > Integer.BYTES) { // a command of four letters has no more bytes
            firstPacketSeen = true;
            checkFirstPacket(incomingBuffer);
        }
    }

    /**
     * Checks the credential in the first packet of a new session. If it is wrong, the client gets the same reply as
     * for an expired session, and gives up.
     */
    private void checkFirstPacket(ByteBuffer first) {
        if (first.limit() < PASSWORD_AT || first.getLong(SESSION_AT) != 0) {
            return; // malformed, or the client resumes a session
        }
        if (credential.matches(password(first))) {
            addAuthInfo(credential.id());
        } else {
            RefusalLog.refused(getRemoteSocketAddress(), "It has not shown this cluster's zookeeper.secret.");
            first.putLong(SESSION_AT, NO_SESSION);
        }
    }

    /** Returns the password in the first packet; empty if there is none. */
    private static byte[] password(ByteBuffer first) {
        ByteBuffer rest = first.duplicate().position(PASSWORD_AT);
        int length = rest.remaining() < Integer.BYTES ? 0 : rest.getInt();
        byte[] password = new byte[length < 0 || length > rest.remaining() ? 0 : length];
        rest.get(password);
        return password;
    }

    private boolean isAuthRequest() {
        return incomingBuffer.remaining() >= 2 * Integer.BYTES
                && incomingBuffer.getInt(incomingBuffer.position() + Integer.BYTES) == OpCode.auth;
    }

    @Override
    protected void readRequest() throws IOException {
        if (!authenticated && !isAuthRequest()) {
            throw new CloseRequestException(
                    "The client has not shown the credential.", DisconnectReason.SASL_AUTH_FAILURE);
        }
        super.readRequest();
    }

    /**
     * Called when the client has proved an identity, and by the constructor of the superclass for the client's
     * address.
     */
    @Override
    public void addAuthInfo(Id id) {
        super.addAuthInfo(id);
        if (credential != null && id.equals(credential.id()) && !authenticated) {
            super.addAuthInfo(new Id(ALL_RIGHTS, ""));
            authenticated = true;
            connections.remove(this);
        }
    }
}
