package io.rondo.jobmaster.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.dfs.client.CheckProtocol.Order;
import io.rondo.dfs.client.CheckProtocol.Received;
import io.rondo.dfs.client.CheckProtocol.Result;
import io.rondo.testing.clock.ManualClock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CheckBoardTest {
    private static final Order ORDER = new Order("id", List.of());

    private final ManualClock clock = new ManualClock();
    private final CheckBoard board = new CheckBoard(clock);

    private static Caller caller(PeerRole role, String holder) {
        return new Caller(role, "", holder, "", "", () -> false);
    }

    @Test
    void anOrderReachesDaemonsThatWaitAndThatComeWhileItIsRepeated() {
        CompletableFuture<List<Order>> waiting = board.await();
        assertFalse(waiting.isDone());
        board.order(ORDER);
        assertEquals(List.of(ORDER), waiting.getNow(null));
        assertEquals(List.of(ORDER), board.await().getNow(null));
        clock.advance(Duration.ofSeconds(9));
        assertFalse(board.await().isDone());
    }

    @Test
    void aResultComesWithItsClockAndOnlyInTheCallersRole() {
        board.order(ORDER);
        Result result = new Result("id", PeerRole.WORKER, "w", 1, List.of(), null, clock.millis() + 700);
        assertThrows(RondoException.class, () -> board.take(result, caller(PeerRole.WEB, "b")));
        board.take(result, caller(PeerRole.WORKER, "b"));
        assertEquals(List.of(new Received(result, 700)), board.order(ORDER));
    }
}
