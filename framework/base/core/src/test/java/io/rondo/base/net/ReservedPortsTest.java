package io.rondo.base.net;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class ReservedPortsTest {
    @Test
    void aPortIsNotGivenAwayWhileItsServerIsDown() throws IOException {
        int port = ReservedPorts.next();
        for (int start = 0; start < 2; start++) {
            assertThrows(BindException.class, () -> ReservedPorts.reserve(port));
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
        }
    }

    @Test
    void thePortOfAnotherServerIsNotGiven() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThrows(BindException.class, () -> ReservedPorts.reserve(other.getLocalPort()));
        }
    }
}
