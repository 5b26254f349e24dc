package io.rondo.engine.executed.merge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.api.Combiner;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.TestSegments;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A merge in groups gives the same result as one merge. */
class ParallelMergeTest {
    @TempDir
    Path scratch;

    private static final Path NOWHERE = Path.of("/nowhere");

    private static ShuffleShape<?, ?> texts(Combiner<String> fold) {
        return new ShuffleShape<>(
                Codecs.key(String.class),
                Codecs.value(String.class),
                Optional.of(fold),
                Optional.empty(),
                List.of(),
                1);
    }

    /** Concatenation is associative but not commutative, so a segment in the wrong place would change the result. */
    @Property(tries = 30)
    void aFoldGetsTheSegmentsInTheirOrder(
            @ForAll long seed,
            @ForAll @IntRange(min = 1, max = 40) int segments,
            @ForAll @IntRange(min = 1, max = 6) int groups)
            throws IOException {
        Random random = new Random(seed);
        ShuffleShape<?, ?> shape = texts(String::concat);
        List<SegmentSource> sources = new ArrayList<>();
        Map<String, String> expected = new TreeMap<>();
        for (int segment = 0; segment < segments; segment++) {
            Map<String, String> records = new TreeMap<>();
            for (int i = random.nextInt(500); i > 0; i--) {
                records.put("k" + random.nextInt(700), segment + ",");
            }
            records.forEach((key, value) -> expected.merge(key, value, String::concat));
            @SuppressWarnings("unchecked")
            ShuffleShape<String, String> typed = (ShuffleShape<String, String>) shape;
            sources.add(TestSegments.sorted(typed, records));
        }
        DataSettings settings = TestSegments.settings(64 << 20, NOWHERE);
        Map<String, String> found = new TreeMap<>();
        try (ParallelMerge merged = ParallelMerge.inGroups(Math.min(groups, segments), sources, () -> shape, settings);
                MergedRecords<?, ?> records =
                        new MergedRecords<>(merged.sources(), shape, false, settings, new AttemptTimer())) {
            while (records.next()) {
                found.put((String) records.key(), (String) records.value());
            }
        }
        assertEquals(expected, found);
    }

    @Test
    void aFailureOfTheUsersFoldIsThrownUnchangedWithTheKey() throws IOException {
        Callable<ShuffleShape<?, ?>> failing = () -> texts((a, b) -> {
            throw new ArithmeticException("the user's own");
        });
        try (ParallelMerge merged =
                ParallelMerge.inGroups(2, fourSegments(), failing, TestSegments.settings(64 << 20, scratch))) {
            assertEquals(2, merged.sources().size());
            ArithmeticException thrown = assertThrows(ArithmeticException.class, () -> drain(merged));
            assertEquals("the user's own", thrown.getMessage());
            assertEquals("same", merged.failedKey());
        }
    }

    @Test
    void aDamagedSegmentFailsTheReaderOfItsGroup() throws IOException {
        List<SegmentSource> sources = new ArrayList<>(fourSegments());
        sources.set(1, TestSegments.source(sources.get(1).length(), InputStream.nullInputStream()));
        try (ParallelMerge merged = ParallelMerge.inGroups(
                2, sources, () -> texts(String::concat), TestSegments.settings(64 << 20, scratch))) {
            assertThrows(IOException.class, () -> drain(merged));
        }
    }

    @Test
    void closingBeforeTheEndStopsTheThreads() throws IOException {
        List<SegmentSource> sources = new ArrayList<>();
        for (int segment = 0; segment < 4; segment++) {
            byte[] value = new byte[1 << 20];
            List<TestSegments.Pair> pairs = new ArrayList<>();
            for (int i = 10; i < 30; i++) {
                pairs.add(new TestSegments.Pair(new byte[] {(byte) i, (byte) segment}, value));
            }
            sources.add(TestSegments.source(TestSegments.segment(pairs)));
        }
        ParallelMerge merged = ParallelMerge.inGroups(
                2, sources, () -> texts(String::concat), TestSegments.settings(64 << 20, scratch));
        try (InputStream first = merged.sources().get(0).open()) {
            assertEquals(1, first.readNBytes(1).length);
        }
        merged.close();
        assertEquals(
                0,
                Thread.getAllStackTraces().keySet().stream()
                        .filter(thread -> thread.getName().startsWith("merge-group"))
                        .count());
    }

    @Test
    void onlyLargeAndSkewedPartitionsAreMergedInParallel() {
        List<SegmentSource> large = sources(8, 10 << 20);
        assertEquals(2, ParallelMerge.groups(0.9, 2, large), "nine tenths for one of two slots");
        assertEquals(1, ParallelMerge.groups(0.5, 2, large), "halves");
        assertEquals(2, ParallelMerge.groups(1, 2, large), "the only one");
        assertEquals(1, ParallelMerge.groups(1, 1, large), "one slot");
        assertEquals(4, ParallelMerge.groups(0.5, 16, large), "no more groups than pairs of segments");
        assertEquals(1, ParallelMerge.groups(0.9, 2, sources(8, 1 << 20)), "small");
        assertEquals(1, ParallelMerge.groups(0, 2, large), "of unknown share");
    }

    private static List<SegmentSource> sources(int count, long length) {
        List<SegmentSource> sources = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            sources.add(TestSegments.source(length, InputStream.nullInputStream()));
        }
        return sources;
    }

    private static List<SegmentSource> fourSegments() {
        List<SegmentSource> sources = new ArrayList<>();
        for (int segment = 0; segment < 4; segment++) {
            @SuppressWarnings("unchecked")
            ShuffleShape<String, String> shape = (ShuffleShape<String, String>) texts(String::concat);
            sources.add(TestSegments.sorted(shape, Map.of("same", "x", "other" + segment, "y")));
        }
        return sources;
    }

    private static void drain(ParallelMerge merged) throws IOException {
        ShuffleShape<?, ?> shape = texts(String::concat);
        try (MergedRecords<?, ?> records = new MergedRecords<>(
                merged.sources(), shape, false, TestSegments.settings(64 << 20, NOWHERE), new AttemptTimer())) {
            while (records.next()) {
                records.value();
            }
        }
    }
}
