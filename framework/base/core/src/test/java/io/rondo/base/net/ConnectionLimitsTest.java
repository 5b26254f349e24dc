package io.rondo.base.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.time.SteppedClock;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConnectionLimitsTest {
    private final SteppedClock clock = new SteppedClock();
    private final ConnectionLimits limits = new ConnectionLimits(3, clock);
    private final List<InetSocketAddress> closed = new CopyOnWriteArrayList<>();
    private int port;

    @BeforeEach
    void checksRunOnlyWhenATestAsks() {
        limits.close();
    }

    private InetSocketAddress stranger(String address) {
        InetSocketAddress remote = new InetSocketAddress(address, ++port);
        limits.accepted(remote, () -> closed.add(remote));
        return remote;
    }

    private InetSocketAddress person(String name, Runnable check) {
        InetSocketAddress remote = stranger("127.0.0.2");
        limits.authenticated(remote, name, check);
        return remote;
    }

    @Test
    void aFloodPushesOutOnlyItsOwnConnections() {
        InetSocketAddress newcomer = stranger("127.0.0.1");
        InetSocketAddress ann = person("ann", () -> {});
        for (int i = 0; i < 2_000; i++) {
            stranger("127.0.0.2");
        }
        assertEquals(2_001 - ConnectionLimits.MAX_UNAUTHENTICATED, closed.size());
        assertFalse(closed.contains(newcomer) || closed.contains(ann));
    }

    @Test
    void aConnectionThatDoesNotAuthenticateInTimeIsClosed() {
        InetSocketAddress slow = stranger("127.0.0.1");
        person("ann", () -> {});
        limits.checkAll();
        assertEquals(List.of(), closed);
        clock.advance(ConnectionLimits.AUTHENTICATION_TIME.plusMillis(1));
        limits.checkAll();
        assertEquals(List.of(slow), closed);
    }

    @Test
    void thePersonWithTheMostConnectionsLosesTheOldest() {
        person("ann", () -> {});
        InetSocketAddress oldest = person("eve", () -> {});
        person("eve", () -> {});
        person("bob", () -> {});
        assertEquals(List.of(oldest), closed);
    }

    @Test
    void aConnectionEndsWithItsCredential() {
        InetSocketAddress revoked = person("eve", () -> {
            throw RondoException.user(ErrorCode.NOT_AUTHENTICATED, "revoked");
        });
        limits.checkAll();
        assertEquals(List.of(revoked), closed);
    }

    @Test
    void neitherOfTwoConnectionsFromOnePortEscapesARevocation() {
        InetSocketAddress remote = new InetSocketAddress("127.0.0.2", 1);
        List<String> ended = new ArrayList<>();
        AutoCloseable first = () -> ended.add("first");
        Runnable revoked = () -> {
            throw RondoException.user(ErrorCode.NOT_AUTHENTICATED, "revoked");
        };
        limits.accepted(remote, first);
        limits.authenticated(remote, "eve", revoked);
        limits.accepted(remote, () -> ended.add("second"));
        limits.authenticated(remote, "eve", revoked);
        limits.closed(remote, first);

        limits.checkAll();

        assertEquals(List.of("first", "second"), ended);
    }
}
