package io.rondo.tests.jdbc;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import javax.net.SocketFactory;

/** Sockets for a database's driver that let a test act just before a request is sent. */
public final class WatchedSockets extends SocketFactory {
    /** Static, since the driver makes the factory from its name. */
    static volatile Runnable beforeCommit = () -> {};

    /** Gets the bytes of each request as text, and its socket. */
    public static volatile BiConsumer<String, Socket> beforeRequest = (request, socket) -> {};

    /** Sockets that were made before its last change lose all that is written to them, as after a failover. */
    static final AtomicInteger FAILOVERS = new AtomicInteger();

    @Override
    public Socket createSocket() {
        int failovers = FAILOVERS.get();
        return new Socket() {
            @Override
            public OutputStream getOutputStream() throws IOException {
                Socket socket = this;
                return new FilterOutputStream(super.getOutputStream()) {
                    @Override
                    public void write(byte[] bytes, int offset, int length) throws IOException {
                        String request = new String(bytes, offset, length, StandardCharsets.ISO_8859_1);
                        beforeRequest.accept(request, socket);
                        if (request.contains("COMMIT PREPARED")) {
                            beforeCommit.run();
                        }
                        if (failovers == FAILOVERS.get()) {
                            out.write(bytes, offset, length);
                        }
                    }
                };
            }
        };
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw new UnsupportedOperationException("the driver connects its sockets itself");
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) {
        throw new UnsupportedOperationException("the driver connects its sockets itself");
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        throw new UnsupportedOperationException("the driver connects its sockets itself");
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
        throw new UnsupportedOperationException("the driver connects its sockets itself");
    }
}
