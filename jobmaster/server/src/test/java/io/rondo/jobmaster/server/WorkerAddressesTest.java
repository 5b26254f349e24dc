package io.rondo.jobmaster.server;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WorkerAddressesTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private long now;
    private final WorkerAddresses addresses = new WorkerAddresses(TIMEOUT, () -> now);
    private final Map<String, Long> sequences = new HashMap<>();

    private void poll(String worker, String address) {
        long sequence = sequences.merge(worker, 1L, Long::sum);
        addresses.admit(
                new WorkerProtocol.Poll(
                        worker, "b", address, sequence, true, 1, List.of(), List.of(), List.of(), false, false),
                new Caller(PeerRole.WORKER, ""));
    }

    @Test
    void aRestartedWorkerIsServedAtOnceAndALatePollChangesNothing() {
        poll("before", "b:7003");
        poll("before", "b:7003");
        poll("after", "b:7003");
        poll("before", "b:7003");

        assertDoesNotThrow(() -> poll("after", "b:7003"));
    }

    @Test
    void aWorkerThatHasReplacedAnotherSharesNoAddress() {
        poll("old", "b:1");
        now += Duration.ofSeconds(1).toNanos();
        poll("new", "b:1");
        assertEquals(List.of("b:1"), addresses.addresses());
        assertEquals(Map.of("old", 1_000L, "new", 0L), addresses.millisAgo());
        poll("old", "b:1");
        assertEquals(List.of("b:1", "b:1"), addresses.addresses());
    }

    @Test
    void aWorkerThatHasLeftIsNotListedUntilTheNextSweep() {
        now += Duration.ofSeconds(30).toNanos();
        poll("left", "b:1");
        now += Duration.ofSeconds(45).toNanos();
        assertEquals(Map.of("left", 45_000L), addresses.millisAgo());
        now += Duration.ofSeconds(30).toNanos();
        assertEquals(Map.of(), addresses.millisAgo());
    }

    @Test
    void aRefusedWorkerDoesNotInheritTheAddressAtARestart() {
        List.of("owner", "wrong", "owner", "owner").forEach(worker -> poll(worker, "b:1"));
        for (int round = 0; round < 5; round++) {
            assertThrows(RondoException.class, () -> poll("wrong", "b:1"));
            poll("restarted", "b:1");
            now += Duration.ofSeconds(4).toNanos();
        }
    }

    @Test
    void aSecondLiveWorkerIsRefusedUntilTheFirstIsLost() {
        poll("first", "b:7003");
        poll("second", "b:7003");
        poll("neighbour", "b:7004");
        for (int round = 0; round < 20; round++) {
            poll("first", "b:7003");
            poll("first", "b:7003");
            now += TIMEOUT.toNanos();
            poll("neighbour", "b:7004");
            String why = assertThrows(RondoException.class, () -> poll("second", "b:7003"))
                    .getMessage();
            assertTrue(why.contains("b:7003, the address of the live worker first"), why);
        }

        now++;

        assertDoesNotThrow(() -> poll("second", "b:7003"));
    }
}
