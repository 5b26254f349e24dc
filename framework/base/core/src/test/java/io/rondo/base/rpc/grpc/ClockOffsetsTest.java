package io.rondo.base.rpc.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.metrics.Readings;
import io.rondo.base.rpc.Address;
import io.rondo.base.time.SteppedClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ClockOffsetsTest {
    private static final Address PEER = new Address("b", 7000);
    private final SteppedClock clock = new SteppedClock();
    private final ClockOffsets offsets = new ClockOffsets(clock);

    /** All in seconds. */
    private void call(int peerAhead, int there, int held, int back) {
        clock.advance(Duration.ofHours(1));
        long sent = clock.nanos();
        long arrived = clock.millis() + (there + peerAhead) * 1000L;
        clock.advance(Duration.ofSeconds(there + held + back));
        offsets.answered(PEER, sent, ClockOffsets.times(arrived, arrived + held * 1000L));
    }

    private double offset() {
        Readings out = new Readings();
        offsets.read(out);
        return out.all().get(0).value();
    }

    @Test
    void aLongPollMeasuresAWrongClockInBothDirections() {
        call(600, 0, 5, 0);
        assertEquals(-600, offset());
        call(-600, 0, 5, 0);
        assertEquals(600, offset());
    }

    @Test
    void aPauseIsNoWrongClock() {
        call(0, 60, 0, 0);
        assertEquals(0, offset());
        call(0, 0, 0, 60);
        assertEquals(0, offset());
    }

    @Test
    void aPeerIsAskedRarelyAndForgottenWhenItIsGone() {
        call(600, 0, 0, 0);
        assertFalse(offsets.isDue(PEER));
        clock.advance(Duration.ofMinutes(3));
        assertTrue(offsets.isDue(PEER));
        assertEquals(0, offset());
    }

    @Test
    void repliesOfEarlierVersionsAndNonsenseAreIgnored() {
        offsets.answered(PEER, 0, null);
        offsets.answered(PEER, 0, "99999999999999999999 1");
        assertTrue(offsets.isDue(PEER));
    }
}
