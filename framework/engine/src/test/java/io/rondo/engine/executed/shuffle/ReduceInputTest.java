package io.rondo.engine.executed.shuffle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.TestSegments;
import io.rondo.engine.executed.table.FlatRows;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The groups, keys and values that a reducer gets, for any number of segments. */
class ReduceInputTest {
    @TempDir
    Path scratch;

    private Partition merging(List<SegmentSource> sources, ShuffleShape<?, ?> shape) {
        return new Partition(
                sources,
                Partition.Order.MERGE,
                FlatRows.ofEncodings(null),
                shape.keys(),
                TestSegments.settings(1 << 20, scratch));
    }

    private void readAll(List<SegmentSource> sources, ShuffleShape<String, Long> shape) throws IOException {
        try (Partition merged = merging(sources, shape)) {
            for (ReduceInput<String, Long> input = new ReduceInput<>(merged, shape); input.nextGroup(); ) {
                all(input.values());
            }
        }
    }

    record Reading(String station, int day) {}

    private static ShuffleShape<Reading, Long> readings(Optional<io.rondo.api.Combiner<Long>> fold) {
        return new ShuffleShape<>(
                Codecs.grouped(Codecs.key(Reading.class), List.of("station")),
                Codecs.value(Long.class),
                fold,
                Optional.empty(),
                List.of(),
                1);
    }

    private static List<SegmentSource> twoStations(ShuffleShape<Reading, Long> shape) {
        return List.of(
                TestSegments.sorted(shape, Map.of(new Reading("a", 1), 10L, new Reading("b", 5), 50L)),
                TestSegments.sorted(shape, Map.of(new Reading("a", 1), 11L, new Reading("a", 2), 20L)));
    }

    @Test
    void theKeyOfAGroupStaysThatOfItsFirstRecord() throws IOException {
        ShuffleShape<Reading, Long> shape = readings(Optional.empty());
        try (Partition merged = merging(twoStations(shape), shape)) {
            ReduceInput<Reading, Long> input = new ReduceInput<>(merged, shape);
            assertTrue(input.nextGroup());
            assertEquals(List.of(10L, 11L, 20L), all(input.values()));
            assertEquals(new Reading("a", 1), input.key());
            assertTrue(input.nextGroup());
            assertEquals(new Reading("b", 5), input.key());
            assertFalse(input.nextGroup());
        }
    }

    /** Folding a whole group would lose the order that the other components of the key define. */
    @Test
    void aCombinerFoldsValuesOfEqualKeysNotOfAWholeGroup() throws IOException {
        ShuffleShape<Reading, Long> shape = readings(Optional.of(Long::sum));
        try (Partition merged = merging(twoStations(shape), shape)) {
            ReduceInput<Reading, Long> input = new ReduceInput<>(merged, shape);
            assertTrue(input.nextGroup());
            assertEquals(List.of(21L, 20L), all(input.values()));
            assertTrue(input.nextGroup());
            assertEquals(List.of(50L), all(input.values()));
            assertFalse(input.nextGroup());
        }
    }

    @Test
    void iteratingOverAGroupTwiceIsRefused() throws IOException {
        ShuffleShape<Reading, Long> shape = readings(Optional.empty());
        try (Partition merged = merging(twoStations(shape), shape)) {
            ReduceInput<Reading, Long> input = new ReduceInput<>(merged, shape);
            assertTrue(input.nextGroup());
            Iterable<Long> values = input.values();
            Iterator<Long> first = values.iterator();
            assertEquals(10L, first.next());
            assertThrows(IllegalStateException.class, values::iterator);
        }
    }

    @Test
    void threeHundredSegmentsAreMergedInOrderAndLeaveNoFiles() throws IOException {
        ShuffleShape<String, Long> shape = TestSegments.words(null, 1);
        List<SegmentSource> sources = new ArrayList<>();
        List<Long> expected = new ArrayList<>();
        for (long number = 0; number < 300; number++) {
            sources.add(TestSegments.sorted(shape, Map.of("word", number, "x" + number, number)));
            expected.add(number);
        }
        try (Partition merged = merging(sources, shape)) {
            ReduceInput<String, Long> input = new ReduceInput<>(merged, shape);
            assertTrue(input.nextGroup());
            assertEquals(expected, all(input.values()));
            int others = 0;
            while (input.nextGroup()) {
                assertEquals("x" + input.values().iterator().next(), input.key());
                others++;
            }
            assertEquals(300, others);
        }
        assertEquals(0, TestSegments.files(scratch));
    }

    @Test
    void aMergeThatFailsInTheUsersFoldLeavesNoFiles() {
        ShuffleShape<String, Long> sound = TestSegments.words(null, 1);
        List<SegmentSource> sources = new ArrayList<>();
        for (long number = 0; number < 200; number++) {
            sources.add(TestSegments.sorted(sound, Map.of(number < 130 ? "a" + number : "same", number)));
        }
        ShuffleShape<String, Long> failing = TestSegments.words(
                (left, right) -> {
                    throw new ArithmeticException("the user's own");
                },
                1);
        assertThrows(ArithmeticException.class, () -> readAll(sources, failing));
        assertEquals(0, filesIfAny());
    }

    @Test
    void aMergeOfADamagedSegmentLeavesNoFiles() {
        ShuffleShape<String, Long> shape = TestSegments.words(null, 1);
        List<SegmentSource> sources = new ArrayList<>();
        for (long number = 0; number < 200; number++) {
            SegmentSource sound = TestSegments.sorted(shape, Map.of("a" + number, number));
            sources.add(number % 20 < 19 ? sound : TestSegments.source(sound.length(), InputStream.nullInputStream()));
        }
        assertThrows(IOException.class, () -> readAll(sources, shape));
        assertEquals(0, filesIfAny());
    }

    /** Otherwise a reducer that catches too much would compute a result from half a group. */
    @Test
    void damageIsReportedBeforeTheNextGroupEvenIfUserCodeCaughtIt() throws IOException {
        ShuffleShape<String, Long> shape = TestSegments.words(null, 1);
        byte[] key = TestSegments.encode(shape.keys(), "word");
        byte[] segment = TestSegments.segment(Collections.nCopies(50_000, new TestSegments.Pair(key, new byte[] {2})));
        segment[segment.length - 30] ^= 1;
        try (Partition merged = merging(List.of(TestSegments.source(segment)), shape)) {
            ReduceInput<String, Long> input = new ReduceInput<>(merged, shape);
            assertTrue(input.nextGroup());
            merged.check();
            assertThrows(UncheckedIOException.class, () -> all(input.values()));
            assertThrows(IOException.class, merged::check);
            assertThrows(IOException.class, input::nextGroup);
        }
    }

    private long filesIfAny() {
        try {
            return TestSegments.files(scratch);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static <T> List<T> all(Iterable<T> values) {
        List<T> list = new ArrayList<>();
        values.forEach(list::add);
        return list;
    }
}
