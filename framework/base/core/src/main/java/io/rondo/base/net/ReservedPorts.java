package io.rondo.base.net;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Ports for servers that must know theirs before they start, and find it free again after a restart.
 *
 * <p>This process holds the UDP port of the same number on loopback until it ends. That is no obstacle to a TCP server,
 * but keeps this class from giving the port away again, in any process.
 */
public final class ReservedPorts {
    private static final int FIRST_PORT = 12_000;

    /** The system gives higher ports to outgoing connections, and to servers that ask for any. */
    private static final int END_PORT = 32_768;

    private static final int MAX_TRIES = 100;
    private static final List<DatagramSocket> HELD = new ArrayList<>();

    private ReservedPorts() {}

    /** Reserves a TCP port that is free on loopback. */
    public static int next() throws IOException {
        for (int tries = 1; ; tries++) {
            try {
                return reserve(ThreadLocalRandom.current().nextInt(FIRST_PORT, END_PORT));
            } catch (BindException taken) {
                if (tries == MAX_TRIES) {
                    throw taken;
                }
            }
        }
    }

    /**
     * Reserves this port, or throws BindException. UDP comes first, since a trial of the TCP port could keep its owner's
     * server from starting.
     */
    public static synchronized int reserve(int port) throws IOException {
        DatagramSocket claim = new DatagramSocket(port, InetAddress.getLoopbackAddress());
        try {
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
        } catch (IOException e) {
            claim.close();
            throw e;
        }
        HELD.add(claim);
        return port;
    }
}
