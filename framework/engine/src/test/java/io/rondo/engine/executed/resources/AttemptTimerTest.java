package io.rondo.engine.executed.resources;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.engine.executed.resources.AttemptTimer.Work;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Each moment counts as one kind of work. The test moves the clock. */
class AttemptTimerTest {
    private long millis;
    private final AttemptTimer timer = new AttemptTimer(() -> millis * 1_000_000);

    private Map<String, Long> counted() {
        Map<String, Long> counters = new TreeMap<>();
        timer.count("map", counters);
        return counters;
    }

    @Test
    void workInsideOtherWorkIsNotCountedTwice() {
        millis += 5;
        Work before = timer.switchTo(Work.SORTING);
        millis += 30;
        Work inner = timer.switchTo(Work.SPILLING);
        millis += 7;
        timer.switchTo(inner);
        millis += 2;
        timer.switchTo(before);
        millis += 1;
        assertEquals(
                Map.of("rondo.map-user-code-ms", 6L, "rondo.map-sorting-ms", 32L, "rondo.map-spilling-ms", 7L),
                counted());
    }

    @Test
    void aSampleCountsForTheRecordsThatAreNotMeasured() {
        long before = timer.spent();
        millis += 2;
        timer.addSample(Work.READING, before);
        millis += 3 * AttemptTimer.SAMPLE;
        assertEquals(
                Map.of(
                        "rondo.map-reading-ms",
                        2L * AttemptTimer.SAMPLE,
                        "rondo.map-user-code-ms",
                        2L + AttemptTimer.SAMPLE),
                counted());
    }

    @Test
    void aSpillDuringASampleIsNotMultiplied() {
        long before = timer.spent();
        millis += 1;
        Work user = timer.switchTo(Work.SORTING);
        millis += 500;
        timer.switchTo(user);
        timer.addSample(Work.SORTING, before);
        millis += AttemptTimer.SAMPLE;
        assertEquals(500L + AttemptTimer.SAMPLE, counted().get("rondo.map-sorting-ms"));
    }
}
