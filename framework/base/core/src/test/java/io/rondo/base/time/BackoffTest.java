package io.rondo.base.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackoffTest {
    private static final Duration FIRST = Duration.ofMillis(40);
    private static final Duration LONGEST = Duration.ofMillis(200);

    private static List<Long> pauses(Backoff backoff) {
        return IntStream.of(0, 1, 2, 3, 4, Integer.MAX_VALUE)
                .mapToObj(backoff::millis)
                .toList();
    }

    @Test
    void pausesGrowUpToTheLongest() {
        assertEquals(List.of(0L, 40L, 80L, 160L, 200L, 200L), pauses(Backoff.doubling(FIRST, LONGEST)));
        assertEquals(List.of(0L, 40L, 60L, 90L, 135L, 200L), pauses(Backoff.exponential(FIRST, 1.5, LONGEST)));
        assertEquals(
                List.of(0L, 40L, 50L, 60L, 70L, 200L), pauses(Backoff.linear(FIRST, Duration.ofMillis(10), LONGEST)));
    }

    @Test
    void jitterSpreadsPausesOverItsShareAndLengthensNone() {
        Backoff backoff = Backoff.doubling(FIRST, LONGEST).withJitter(0.5);
        LongSummaryStatistics pauses =
                IntStream.range(0, 1000).mapToLong(i -> backoff.millis(9)).summaryStatistics();
        assertTrue(pauses.getMin() >= 100 && pauses.getMin() < 125, pauses::toString);
        assertTrue(pauses.getMax() <= 200 && pauses.getMax() > 175, pauses::toString);
    }
}
