package io.rondo.engine.executed.sort;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/** Merging many segments rewrites each byte only a few times. */
class MergeWindowTest {
    private static final int FAN_IN = 64;

    @Test
    void oneSegmentTooManyMergesTheTwoSmallestNeighbours() {
        long[] lengths = new long[65];
        Arrays.fill(lengths, 100);
        lengths[40] = 3;
        lengths[41] = 4;
        assertEquals(new MergeWindow(40, 42), MergeWindow.cheapest(lengths, 64));
    }

    @Test
    void aMergedSegmentIsNotMergedAgainWhileThereAreSmallerOnes() {
        long[] lengths = new long[1_000];
        Arrays.fill(lengths, 1);
        lengths[0] = 64;
        MergeWindow step = MergeWindow.cheapest(lengths, 64);
        assertEquals(64, step.to() - step.from());
        assertTrue(step.from() > 0);
    }

    @Property(tries = 200)
    void theBytesRewrittenGrowWithTheLogarithmOfTheNumberOfSegments(
            @ForAll long seed,
            @ForAll @IntRange(min = 65, max = 6_000) int segments,
            @ForAll @IntRange(min = 1, max = 100_000) int spread) {
        Random random = new Random(seed);
        List<Long> lengths = new ArrayList<>();
        for (int i = 0; i < segments; i++) {
            lengths.add(1L + random.nextInt(spread));
        }
        long all = lengths.stream().mapToLong(length -> length).sum();
        long rewritten = 0;
        while (lengths.size() > FAN_IN) {
            MergeWindow step = MergeWindow.cheapest(
                    lengths.stream().mapToLong(length -> length).toArray(), FAN_IN);
            List<Long> window = lengths.subList(step.from(), step.to());
            assertTrue(window.size() > 1 && window.size() <= FAN_IN);
            long merged = window.stream().mapToLong(length -> length).sum();
            window.clear();
            lengths.add(step.from(), merged);
            rewritten += merged;
        }
        assertEquals(all, lengths.stream().mapToLong(length -> length).sum());
        double levels = 2 + Math.log((double) segments / FAN_IN);
        assertTrue(rewritten <= levels * all, () -> segments + " segments of " + all + " bytes");
    }
}
