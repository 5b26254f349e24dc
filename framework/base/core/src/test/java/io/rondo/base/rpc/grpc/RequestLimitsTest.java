package io.rondo.base.rpc.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.grpc.Metadata;
import io.grpc.Status;
import io.rondo.base.error.RondoException;
import io.rondo.base.time.SteppedClock;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestLimitsTest {
    private final SteppedClock clock = new SteppedClock();
    private final List<String> reasons = new ArrayList<>();
    private final RequestLimits limits = new RequestLimits((remote, why) -> reasons.add(why), clock);

    private RequestLimits.Request begin(String person, long bytes) {
        RequestLimits.Request request = limits.newServerStreamTracer("any", new Metadata());
        request.charge(person, new InetSocketAddress(0));
        request.inboundWireSize(bytes);
        return request;
    }

    @Test
    void onlyAPersonsOwnUnansweredRequestsCount() {
        long half = RequestLimits.MAX_BYTES / 2;
        begin("ann", half).streamClosed(Status.OK);
        begin("ann", half);
        begin("eve", half);
        begin("eve", half);
        assertEquals(List.of("eve has too many unanswered requests."), reasons);
    }

    @Test
    void theTimeLimitIsForAWholeRequest() {
        begin("ann", 1).inboundMessageRead(0, 1, 1);
        RequestLimits.Request slow = begin("eve", 1);
        clock.advance(RequestLimits.ARRIVAL_TIME.plusMillis(1));
        slow.inboundWireSize(1);
        limits.disconnectOverdue();
        assertEquals(List.of("A request of eve arrives too slowly."), reasons);
    }

    @Test
    void aRequestWithListsCountsAsItIsDecodedUntilItsHandlerIsDone() {
        record Names(List<String> all) {}
        record Bits(byte[] all) {}
        Runnable done = limits.reserve("eve", Names.class, 2 << 20);
        limits.reserve("eve", Bits.class, 2 << 20);
        assertEquals(
                "too-many-requests",
                assertThrows(RondoException.class, () -> limits.reserve("eve", Names.class, 2 << 20))
                        .code());
        done.run();
        limits.reserve("eve", Names.class, 2 << 20);
    }

    @Test
    void repliesThatAreNotReadCount() {
        begin("eve", 1).outboundWireSize(RequestLimits.MAX_BYTES);
        assertEquals(1, reasons.size());
    }
}
