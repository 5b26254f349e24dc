package io.rondo.web.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.base.text.Quantities;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TimelineChartTest {
    private static List<String> ticks(long millis) {
        return TimelineChart.ticks(millis).stream().map(Quantities::duration).toList();
    }

    @Test
    void ticksAreRoundAndFew() {
        assertEquals(List.of("0 ms"), ticks(0));
        assertEquals(List.of("0 ms", "200 ms", "400 ms", "600 ms"), ticks(852));
        assertEquals(List.of("0 ms", "2 s", "4 s", "6 s", "8 s"), ticks(8_900));
        assertEquals(List.of("0 ms", "30 s", "1 min", "1 min 30 s"), ticks(100_000));
        assertEquals(List.of("0 ms", "48 h", "96 h", "144 h"), ticks(TimeUnit.DAYS.toMillis(7)));
    }
}
