package io.rondo.engine.executed.merge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.segment.TestSegments;
import io.rondo.engine.recorded.CounterNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Spills are kept in memory or in files, and merging them rewrites each only about once. */
class SpillsTest {
    private static final int FAN_IN = 64;

    @TempDir
    Path scratch;

    private static WorkerMemory.Share memory(long bytes) {
        return new WorkerMemory(bytes, 1).open();
    }

    private static void addSpill(Spills spills, int number, int length) throws IOException {
        spills.add(length, out -> {
            out.write(new byte[length]);
            return List.of(new MapOutput.Segment(0, length, 1, number));
        });
    }

    @Test
    void twoThousandSpillsAreRewrittenAboutOnceAndKeepTheirOrder() throws IOException {
        int count = 2_000;
        List<Integer> merged = new ArrayList<>();
        long[] rewritten = new long[1];
        try (Spills spills = new Spills(scratch, memory(1_000_000), new AttemptTimer())) {
            for (int i = 0; i < count; i++) {
                addSpill(spills, i, 10);
            }
            spills.reduceTo(FAN_IN, (some, out) -> {
                long length = 0;
                for (Spills.Spill spill : some) {
                    length += spill.segments().get(0).length();
                }
                rewritten[0] += length;
                out.write(new byte[(int) length]);
                return List.of(new MapOutput.Segment(
                        0, length, 1, some.get(0).segments().get(0).digest()));
            });
            assertTrue(spills.spills().size() <= FAN_IN);
            spills.spills().forEach(spill -> merged.add(spill.segments().get(0).digest()));
        }
        assertEquals(merged.stream().sorted().toList(), merged);
        assertTrue(rewritten[0] < 3 * 10L * count, () -> rewritten[0] + " bytes were written to merge " + 10 * count);
        assertEquals(0, TestSegments.files(scratch));
    }

    @Test
    void onlyRecordsThatReachAFileCountAsSpilled() throws IOException {
        AttemptTimer timer = new AttemptTimer();
        try (Spills spills = new Spills(scratch, memory(15), timer)) {
            for (int i = 0; i < 3; i++) {
                addSpill(spills, i, 10);
            }
        }
        Map<String, Long> counters = new HashMap<>();
        timer.count("map", counters);
        assertEquals(2, counters.get(CounterNames.SPILLED_SORT_RECORDS));
    }

    @Test
    void aSpillThatCannotBeWrittenLeavesNoFile() throws IOException {
        try (Spills spills = new Spills(scratch, memory(0), new AttemptTimer())) {
            assertThrows(
                    IOException.class,
                    () -> spills.add(10, out -> {
                        out.write(1);
                        throw new IOException("No space left on device");
                    }));
            assertThrows(
                    StackOverflowError.class,
                    () -> spills.add(10, out -> {
                        throw new StackOverflowError("a codec of the user's");
                    }));
            assertEquals(0, TestSegments.files(scratch));
        }
    }
}
