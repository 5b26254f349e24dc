package io.rondo.coordination.zookeeper;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;

/**
 * Ports for servers that must know theirs before they start. They lie below the range from which the system gives ports
 * to other sockets, so none of those takes one in the meantime.
 */
final class FreePorts {
    private static final int FIRST = 20_000;
    private static final int COUNT = 10_000;

    /** Each process begins elsewhere. */
    private static int last = (int) (ProcessHandle.current().pid() * 100 % COUNT);

    private FreePorts() {}

    static synchronized int freePort() throws IOException {
        for (int tried = 1; ; tried++) {
            last = (last + 1) % COUNT;
            try (ServerSocket free = new ServerSocket(FIRST + last, 1, InetAddress.getLoopbackAddress())) {
                return free.getLocalPort();
            } catch (BindException taken) {
                if (tried == COUNT) {
                    throw taken;
                }
            }
        }
    }
}
