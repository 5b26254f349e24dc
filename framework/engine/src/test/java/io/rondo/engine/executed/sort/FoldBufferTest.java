package io.rondo.engine.executed.sort;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Combiner;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.segment.SegmentCursor;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.TestSegments;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/** Values are folded into one entry for each key, for tables and arenas of any size. */
class FoldBufferTest {
    private static <V> ShuffleShape<String, V> shape(Class<V> type, Combiner<V> fold) {
        return shape(Codecs.value(type), fold);
    }

    private static <V> ShuffleShape<String, V> shape(Codec<V> values, Combiner<V> fold) {
        return new ShuffleShape<>(Codecs.key(String.class), values, Optional.of(fold), Optional.empty(), List.of(), 3);
    }

    /** Writes the buffer and folds its records into {@code sums}, as the merge of spills does. */
    private static <V> void empty(FoldBuffer<String, V> buffer, ShuffleShape<String, V> shape, Map<String, V> sums)
            throws IOException {
        ByteArrayOutputStream spill = new ByteArrayOutputStream();
        List<MapOutput.Segment> segments = buffer.write(spill);
        assertEquals(segments.stream().mapToLong(MapOutput.Segment::length).sum(), spill.size());
        for (int partition = 0; partition < segments.size(); partition++) {
            SegmentSource source = TestSegments.source(spill.toByteArray(), segments.get(partition));
            try (SegmentCursor cursor = new SegmentCursor(source)) {
                while (cursor.next()) {
                    TestSegments.Pair pair = TestSegments.Pair.of(cursor);
                    assertEquals(partition, shape.partition(pair.key(), 0, pair.key().length));
                    sums.merge(
                            TestSegments.decode(shape.keys(), pair.key()),
                            TestSegments.decode(shape.values(), pair.value()),
                            shape.fold().orElseThrow()::combine);
                }
            }
        }
        buffer.clear();
        assertTrue(buffer.isEmpty());
    }

    private static <V> Map<String, V> throughBuffer(
            ShuffleShape<String, V> shape, int arena, List<Map.Entry<String, V>> records) throws IOException {
        FoldBuffer<String, V> buffer = new FoldBuffer<>(shape, arena);
        Map<String, V> sums = new HashMap<>();
        for (Map.Entry<String, V> record : records) {
            if (!buffer.add(record.getKey(), record.getValue())) {
                empty(buffer, shape, sums);
                assertTrue(buffer.add(record.getKey(), record.getValue()), "an empty buffer takes any record");
            }
        }
        empty(buffer, shape, sums);
        assertEquals(sums, throughBatch(shape, arena, records));
        return sums;
    }

    private static <V> Map<String, V> throughBatch(
            ShuffleShape<String, V> shape, int arena, List<Map.Entry<String, V>> records) throws IOException {
        FoldBuffer<String, V> buffer = new FoldBuffer<>(shape, arena);
        Map<String, V> sums = new HashMap<>();
        FoldBatch<String, V> batch = new FoldBatch<>(buffer, shape.keys(), () -> {
            assertFalse(buffer.isEmpty(), "an empty buffer takes any record");
            assertDoesNotThrow(() -> empty(buffer, shape, sums));
        });
        records.forEach(record -> batch.emit(record.getKey(), record.getValue()));
        batch.flush();
        empty(buffer, shape, sums);
        return sums;
    }

    /** Keys that differ in one letter: within the 16 bytes that are in the table, or after them. */
    private static String oneLetterChanged(Random random, int length) {
        StringBuilder key = new StringBuilder("k".repeat(length));
        key.setCharAt(random.nextInt(length), "kl\0".charAt(random.nextInt(3)));
        return key.toString();
    }

    private static String key(Random random) {
        return switch (random.nextInt(20)) {
            case 0 -> "";
            case 1 -> "\0".repeat(random.nextInt(9));
            case 2 -> "k".repeat(random.nextInt(3_000));
            case 3, 4, 5, 6 -> oneLetterChanged(random, 7 + random.nextInt(12));
            case 7 -> oneLetterChanged(random, 253 + random.nextInt(5));
            default -> Integer.toString(random.nextInt(500), 3);
        };
    }

    @Property(tries = 60)
    void longsAreFoldedAsInAHashMap(
            @ForAll long seed,
            @ForAll @IntRange(max = 1_000) int records,
            @ForAll @IntRange(min = 1, max = 20_000) int arena)
            throws IOException {
        ShuffleShape<String, Long> shape = shape(Long.class, Long::sum);
        Random random = new Random(seed);
        List<Map.Entry<String, Long>> emitted = random.longs(records, -9, 9)
                .mapToObj(value -> Map.entry(key(random), value))
                .toList();
        Map<String, Long> expected = new HashMap<>();
        emitted.forEach(record -> expected.merge(record.getKey(), record.getValue(), Long::sum));
        assertEquals(expected, throughBuffer(shape, arena, emitted));
    }

    /** A value that its combiner changes in place. */
    private static final class Total implements Serializable {
        private static final long serialVersionUID = 1L;
        private long sum;

        private static Total of(long sum) {
            Total total = new Total();
            total.sum = sum;
            return total;
        }
    }

    /** In a job Kryo would encode a {@link Total}, but its module builds on this one. */
    private static final class TotalCodec implements Codec<Total> {
        private final Codec<Long> sums = Codecs.value(Long.class);

        @Override
        public void write(Total value, ByteOutput out) {
            sums.write(value.sum, out);
        }

        @Override
        public Total read(ByteInput in) {
            return Total.of(sums.read(in));
        }

        @Override
        public boolean ordered() {
            return false;
        }

        @Override
        public String name() {
            return "total";
        }
    }

    /** Hadoop's combiners often return the same object for all keys, so users bring such code. */
    @Test
    void aCombinerThatReusesItsResultGivesEachKeyItsOwnTotal() throws IOException {
        Total reused = new Total();
        ShuffleShape<String, Total> shape = shape(new TotalCodec(), (a, b) -> {
            reused.sum = a.sum + b.sum;
            return reused;
        });
        List<Map.Entry<String, Total>> emitted = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            emitted.add(Map.entry("key" + i % 4, Total.of(1L << i)));
        }
        FoldBuffer<String, Total> buffer = new FoldBuffer<>(shape, 20_000);
        for (Map.Entry<String, Total> record : emitted) {
            assertTrue(buffer.add(record.getKey(), record.getValue()));
        }
        Map<String, Total> sums = new HashMap<>();
        empty(buffer, shape, sums);
        assertEquals(0x1111111111L, sums.get("key0").sum);
        assertEquals(0x8888888888L, sums.get("key3").sum);
    }

    @Property(tries = 50)
    void objectsAreFoldedAsInAHashMap(
            @ForAll long seed,
            @ForAll @IntRange(max = 1_000) int records,
            @ForAll @IntRange(min = 1, max = 20_000) int arena)
            throws IOException {
        Combiner<String> longest =
                (a, b) -> a.length() > b.length() || a.length() == b.length() && a.compareTo(b) > 0 ? a : b;
        ShuffleShape<String, String> shape = shape(String.class, longest);
        Random random = new Random(seed);
        List<Map.Entry<String, String>> emitted = random.ints(records, 0, 400)
                .mapToObj(value -> Map.entry(key(random), "v".repeat(value / 4) + value))
                .toList();
        Map<String, String> expected = new HashMap<>();
        emitted.forEach(record -> expected.merge(record.getKey(), record.getValue(), longest::combine));
        assertEquals(expected, throughBuffer(shape, arena, emitted));
    }

    @Test
    void valuesThatGrowByFoldingFillTheBuffer() throws IOException {
        ShuffleShape<String, String> shape = shape(String.class, String::concat);
        FoldBuffer<String, String> buffer = new FoldBuffer<>(shape, 100_000);
        String hundred = "v".repeat(100);
        int taken = 0;
        while (buffer.add("k" + taken % 10, hundred)) {
            taken++;
            assertTrue(taken < 10_000, "the buffer holds a megabyte of values");
        }
        assertTrue(taken > 500, "the buffer is full of " + taken + " values");
        Map<String, String> sums = new HashMap<>();
        empty(buffer, shape, sums);
        assertEquals(taken, sums.values().stream().mapToInt(String::length).sum() / 100);
        assertTrue(buffer.add("k", hundred), "an empty buffer takes values again");
    }

    /** An emitter copies key and value before it returns, so a mapper may reuse the objects. */
    @Test
    void changingAValueAfterItWasEmittedHasNoEffect() throws IOException {
        ShuffleShape<String, ByteView> shape = shape(ByteView.class, (a, b) -> a.compareTo(b) > 0 ? a : b);
        FoldBuffer<String, ByteView> buffer = new FoldBuffer<>(shape, 100_000);
        ByteView reused = new ByteView(new byte[1]);
        for (String record : List.of("a5", "b3", "a7", "b1", "c9", "a6")) {
            reused.bytes[0] = (byte) record.charAt(1);
            assertTrue(buffer.add(record.substring(0, 1), reused));
        }
        reused.bytes[0] = '#';
        Map<String, ByteView> sums = new HashMap<>();
        empty(buffer, shape, sums);
        assertEquals("7", sums.get("a").toString());
        assertEquals("3", sums.get("b").toString());
        assertEquals("9", sums.get("c").toString());
    }
}
