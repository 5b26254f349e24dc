package io.rondo.coordination.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.time.Backoff;
import io.rondo.testing.clock.ManualClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Pauses of a process between its candidacies after failures. */
class BackoffTest {
    private final ManualClock clock = new ManualClock();
    private final Backoff.Streak backoff = new Backoff.Streak(clock);

    @Test
    void pausesGrowUpToAMaximum() {
        assertEquals(100, backoff.nextMillis());
        assertEquals(200, backoff.nextMillis());
        long pause = 0;
        for (int i = 0; i < 20; i++) {
            long next = backoff.nextMillis();
            assertTrue(next >= pause);
            pause = next;
        }
        assertEquals(10_000, pause);
    }

    @Test
    void pausesAreShortAgainAfterATimeWithoutFailure() {
        for (int i = 0; i < 20; i++) {
            backoff.nextMillis();
        }
        clock.advance(Duration.ofMinutes(2));
        assertEquals(100, backoff.nextMillis());
    }
}
