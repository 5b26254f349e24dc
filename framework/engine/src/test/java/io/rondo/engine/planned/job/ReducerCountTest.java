package io.rondo.engine.planned.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Range;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.Source;
import io.rondo.engine.planned.io.SourceSplits;
import io.rondo.engine.recorded.InputSplit;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReducerCountTest {
    private static final ReducerCount TWO_SLOTS = new ReducerCount(0, 2);

    private static InputSplit split(String uri, long length) {
        return new InputSplit(0, List.of(new FileSlice(uri, "", 0, length, length, List.of())));
    }

    @Test
    void aSmallInputHasOneReducer() {
        assertEquals(1, TWO_SLOTS.forBytes(ReducerCount.bytes(List.of())));
        assertEquals(1, TWO_SLOTS.forBytes(ReducerCount.bytes(List.of(split("file:/in", 1 << 20)))));
    }

    @Test
    void aLargerInputHasOneReducerForEachSlot() {
        assertEquals(
                2,
                TWO_SLOTS.forBytes(
                        ReducerCount.bytes(List.of(split("file:/a", 20 << 20), split("file:/b", 20 << 20)))));
        assertEquals(2, TWO_SLOTS.forBytes(1_216_376_411L));
        assertEquals(
                4, new ReducerCount(0, 16).forBytes(120L << 20), "fewer than slots, since more are not worthwhile");
    }

    @Test
    void aVeryLargeInputHasAMultipleOfTheSlots() {
        assertEquals(16, TWO_SLOTS.forBytes(10_000_000_000L));
        assertEquals(4, TWO_SLOTS.forBytes(3 * (640L << 20)));
        assertEquals(3, new ReducerCount(0, 1).forBytes(3 * (640L << 20)));
        assertEquals(10_000, TWO_SLOTS.forBytes(Long.MAX_VALUE / 2));
    }

    @Test
    void generatedRecordsCountAHundredBytes() throws Exception {
        assertEquals(2, TWO_SLOTS.forBytes(bytesOf(Range.of(1_000_000, 1))));
        assertEquals(1, TWO_SLOTS.forBytes(bytesOf(Range.of(1_000, 1))));
    }

    private static long bytesOf(Source<?, ?, ?> source) throws Exception {
        return ReducerCount.bytes(SourceSplits.of(0, source, source.splits(1)));
    }

    @Test
    void moreInputNeverMeansFewerReducers() {
        int before = 1;
        for (long bytes = 0; bytes < 20_000_000_000L; bytes += 10_000_000) {
            int now = new ReducerCount(0, 3).forBytes(bytes);
            assertTrue(now >= before, bytes + " bytes");
            before = now;
        }
    }

    @Test
    void aNumberFromTheSubmitterIsUsed() {
        assertEquals(
                7,
                new ReducerCount(7, 1)
                        .orFor(ReducerCount.bytes(List.of(split("file:/in", 10_000_000_000L))), 1L << 40, 1L << 40));
    }

    @Test
    void aSortGetsPartitionsThatFitIntoMemory() {
        ReducerCount usual = new ReducerCount(0, 2, 400 << 20);
        assertEquals(2, usual.orFor(1L << 30, 1L << 30, 0));
        assertEquals(10, usual.orFor(1L << 30, 1L << 30, 1L << 30));
        assertEquals(40, new ReducerCount(0, 2, 50 << 20).orFor(1L << 30, 1L << 30, 1L << 30));
        assertEquals(30, new ReducerCount(0, 32, 400 << 20).orFor(320 << 20, 960 << 20, 0));
    }

    @Test
    void theSendersSortForReceiversThatAreTooFew() {
        ReducerCount usual = new ReducerCount(0, 2, 400 << 20);
        assertFalse(usual.areTooFewToSort(1, 10 << 20));
        assertTrue(usual.areTooFewToSort(1, 100 << 20), "a slot would be idle");
        assertFalse(usual.areTooFewToSort(2, 100 << 20));
        assertTrue(usual.areTooFewToSort(2, 1L << 30), "the receivers would spill");
    }
}
