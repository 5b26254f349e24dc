package io.rondo.engine.recorded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Free texts travel in counters, and never take more of them than a task or a job may have. */
class CountedWarningsTest {
    private static final String MORE = "The tasks gave more warnings than a job keeps. Their logs have all of them.";

    @Test
    void textsArriveWholeOrCutShort() {
        Map<String, Long> counters = new HashMap<>();
        CountedWarnings.count(List.of("Two\nlines.", "é😀 ".repeat(90), "語".repeat(500)), counters);

        assertTrue(CounterLimits.allow(counters.keySet()));
        assertEquals(
                Set.of("Two\nlines.", "é😀 ".repeat(90), "語".repeat(400) + "…"),
                Set.copyOf(CountedWarnings.of(counters)));
    }

    @Test
    void aTaskWithoutRoomSaysSo() {
        Map<String, Long> counters = new HashMap<>();
        for (int i = 0; i < 48; i++) {
            counters.put("rondo.other-" + i, 1L);
        }
        CountedWarnings.count(List.of("long ".repeat(50)), counters);

        assertTrue(CounterLimits.allow(counters.keySet()));
        assertEquals(List.of(MORE), CountedWarnings.of(counters));
    }

    @Test
    void aJobKeepsFewTexts() {
        Map<String, Long> job = new HashMap<>();
        for (int task = 0; task < 100; task++) {
            Map<String, Long> counters = new HashMap<>();
            CountedWarnings.count(List.of("Of all.", "Of task " + task + "."), counters);
            CountedWarnings.kept(counters, job).forEach((name, value) -> job.merge(name, value, Long::sum));
        }

        List<String> warnings = CountedWarnings.of(job);
        assertEquals(31, warnings.size());
        assertTrue(warnings.containsAll(List.of("Of all.", "Of task 0.", MORE)), warnings.toString());
    }
}
