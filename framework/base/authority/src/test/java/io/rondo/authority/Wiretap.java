package io.rondo.authority;

import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.rpc.Address;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Stands between a client and a server, records what the client sends, and can damage it. */
final class Wiretap implements AutoCloseable {
    enum Damage {
        NONE,
        CHANGE,
        CUT
    }

    /** After the handshake, and within the request. */
    private static final int DAMAGE_AT = 20_000;

    private final ServerSocket listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
    private final DaemonThreads threads = new DaemonThreads("wiretap");

    Wiretap(Address server, Damage damage) throws IOException {
        threads.newThread(() -> {
                    try {
                        while (true) {
                            Socket client = listener.accept();
                            Socket other = new Socket(server.host(), server.port());
                            threads.newThread(() -> copy(client, other, damage, sent))
                                    .start();
                            threads.newThread(() -> copy(other, client, Damage.NONE, new ByteArrayOutputStream()))
                                    .start();
                        }
                    } catch (IOException closed) {
                        return;
                    }
                })
                .start();
    }

    private static void copy(Socket from, Socket to, Damage damage, ByteArrayOutputStream record) {
        try (from;
                to) {
            byte[] buffer = new byte[4_096];
            int total = 0;
            for (int read = from.getInputStream().read(buffer);
                    read > 0;
                    read = from.getInputStream().read(buffer)) {
                if (damage != Damage.NONE && total <= DAMAGE_AT && DAMAGE_AT < total + read) {
                    if (damage == Damage.CUT) {
                        return;
                    }
                    buffer[DAMAGE_AT - total] ^= 1;
                }
                total += read;
                record.write(buffer, 0, read);
                to.getOutputStream().write(buffer, 0, read);
            }
        } catch (IOException ended) {
            return;
        }
    }

    Address address() {
        return new Address("127.0.0.1", listener.getLocalPort());
    }

    byte[] sent() {
        return sent.toByteArray();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
