package io.rondo.jobmaster.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.server.core.JobRecord.Assigned;
import io.rondo.jobmaster.server.core.JobRecord.MapFinished;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests that the tasks of a job share equal values. */
class InternerTest {
    private final JobMasterState state = new JobMasterState();

    private static String copy(String text) {
        return new StringBuilder(text).toString();
    }

    private Task run(int task, Map<String, Long> counters) {
        // Decoded strings are equal but not the same objects.
        AttemptId id = new AttemptId(copy("j1-1"), StageKind.MAP.stage(), task, 0);
        state.apply(new Assigned(id, copy("worker"), 7, 2));
        state.apply(new MapFinished(id, 5, counters, 3, null));
        return state.job("j1-1").task(id);
    }

    @Test
    void storedValuesAreEqualAndShared() {
        state.apply(new JobRecord.JobSubmitted("j1-1", CoreDriver.submission(2, 1, "rondo:/out"), 1));
        Map<String, Long> first = new TreeMap<>(Map.of("b", 2L, "a", 1_000_000L));
        Map<String, Long> second = new TreeMap<>(Map.of("a", 3L, "b", -4L));
        Task one = run(0, first);
        Task two = run(1, second);
        assertEquals(first, one.counters());
        assertEquals(second, two.counters());
        assertEquals(List.of("a", "b"), List.copyOf(two.counters().keySet()));
        assertEquals(-4L, two.counters().get("b"));
        assertNull(two.counters().get("c"));
        assertSame(one.result().id().job(), two.result().id().job());
        assertSame(one.result().worker(), two.result().worker());
        assertEquals(Map.of("a", 1_000_003L, "b", -2L), state.job("j1-1").counters());
    }
}
