package io.rondo.engine.executed.shuffle;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Emitter;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.segment.PagedBytes;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.SegmentWriter;
import io.rondo.engine.executed.segment.TestSegments;
import io.rondo.engine.executed.sort.Sorter;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.plan.cores.IdleCores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reducer gets the same values in the same order, whether or not their keys have travelled once for each block. */
class GroupingSenderTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int RECORDS = 150_000;

    private final ShuffleShape<String, String> shape = new ShuffleShape<>(
            Codecs.shuffleKey(DataType.of(String.class)),
            Codecs.value(String.class),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            2);
    private final FlatRows flat = FlatRows.ofEncodings(null);

    private long blockBytes = 500_000;

    @TempDir
    Path scratch;

    /** Keys that repeat, then some large values, keys that repeat again, and at last unique keys among them. */
    private static void map(Emitter<String, String> out) {
        map(SEED, out);
    }

    /** The first keys begin with a run of one value. */
    private static void map(long seed, Emitter<String, String> out) {
        Random random = new Random(seed);
        for (int i = 0; i < RECORDS; i++) {
            int key = i > 120_000 && i % 8 > 0 ? i : random.nextInt(1 + random.nextInt(300));
            String value =
                    i / 4 == 10_000 ? "v".repeat(300_000) : i % 997 == 0 ? "w".repeat(200) : Integer.toString(i, 36);
            if (i < 30_000 && random.nextInt(500) > 0) {
                value = List.of("", "1", "1\0", "12345678", "123456789").get(key % 5);
            }
            out.emit(
                    key == 0 ? null : key == 1 ? "" : "a long key " + key,
                    i < 30_000 || i % 50 > 1 ? value : i % 50 == 0 ? null : "");
        }
    }

    private List<SegmentWriter.Written> sent(int cores) throws IOException {
        return sent(shape, cores, GroupingSenderTest::map);
    }

    private <V> List<SegmentWriter.Written> sent(
            ShuffleShape<String, V> shape, int cores, Consumer<Emitter<String, V>> map) throws IOException {
        PagedBytes bytes = TestSegments.memory();
        List<SegmentWriter> writers = List.of(new SegmentWriter(bytes), new SegmentWriter(bytes));
        IdleCores lent = IdleCores.open(() -> cores, System::nanoTime);
        try (lent) {
            var sender = new RowSender<>(
                            shape,
                            flat,
                            (partition, chunk) -> writers.get(partition).write(0, chunk))
                    .grouping(blockBytes, memory -> {});
            map.accept(sender);
            sender.finish();
        }
        List<SegmentWriter.Written> segments =
                List.of(writers.get(0).end(), writers.get(1).end());
        bytes.seal();
        return segments;
    }

    private static Map<String, List<String>> expected() {
        Map<String, List<String>> groups = new HashMap<>();
        map((key, value) ->
                groups.computeIfAbsent(key, first -> new ArrayList<>()).add(value));
        return groups;
    }

    @Test
    void theSegmentsAreSmallerCountRecordsAndDoNotDependOnTheCores() throws IOException {
        List<SegmentWriter.Written> alone = sent(0);
        long byRow = TestSegments.sent(shape, GroupingSenderTest::map).stream()
                .mapToLong(SegmentSource::length)
                .sum();

        assertEquals(RECORDS, alone.get(0).rows() + alone.get(1).rows());
        assertTrue(alone.get(0).source().length() + alone.get(1).source().length() < byRow - 800_000, "seed " + SEED);
        assertEquals(alone.get(0).digest(), sent(3).get(0).digest(), "seed " + SEED);
    }

    @Test
    void idleCoresFillLargeBlocksAndChangeNoByte() throws IOException {
        blockBytes = 5_000_000;
        long[] lentThreads = {0};
        Consumer<Emitter<String, String>> map = out -> {
            Random random = new Random(SEED);
            for (int i = 0; i < 500_000; i++) {
                out.emit("key " + random.nextInt(30_000), i % 3 == 0 ? "1" : Integer.toString(i));
            }
            lentThreads[0] = IdleCores.current().startedThreads();
        };
        List<SegmentWriter.Written> alone = sent(shape, 0, map);
        List<SegmentWriter.Written> helped = sent(shape, 3, map);

        assertTrue(lentThreads[0] > 0);
        assertEquals(500_000, helped.get(0).rows() + helped.get(1).rows());
        assertEquals(alone.get(0).digest(), helped.get(0).digest(), "seed " + SEED);
        assertEquals(alone.get(1).digest(), helped.get(1).digest(), "seed " + SEED);
    }

    @Test
    void aReducerGetsAllValuesInTheirOrderWithAnyMemory() throws IOException {
        for (long memory : new long[] {400 << 10, 1 << 30}) {
            Map<String, List<String>> groups = new HashMap<>();
            for (SegmentWriter.Written segment : sent(0)) {
                try (Partition partition = TestSegments.sorting(
                        List.of(segment.source()), shape, TestSegments.settings(memory, scratch))) {
                    for (var input = new ReduceInput<>(partition, shape); input.nextGroup(); ) {
                        assertNull(groups.put(input.key(), new ArrayList<>()));
                        input.values().forEach(groups.get(input.key())::add);
                    }
                    assertEquals(segment.rows(), partition.rows());
                    assertEquals(1, partition.passedOn());
                }
            }
            assertTrue(expected().equals(groups), memory + " bytes, seed " + SEED);
        }
    }

    private static void ones(int records, Emitter<String, Long> out) {
        for (int i = 0; i < records; i++) {
            out.emit(i % 2 == 0 ? "frequent" : Integer.toString(i % 1_000), 1L);
        }
    }

    @Test
    void aRunTravelsAsACount() throws IOException {
        ShuffleShape<String, Long> words = TestSegments.words(null, 1);
        int records = 140 << 14; // more for one key than a row may have
        SegmentWriter.Written segment =
                sent(words, 0, out -> ones(records, out)).get(0);
        Map<String, Long> sums = new HashMap<>();
        try (Partition partition =
                TestSegments.sorting(List.of(segment.source()), words, TestSegments.settings(1 << 20, scratch))) {
            for (var input = new ReduceInput<>(partition, words); input.nextGroup(); ) {
                long before = input.taken();
                for (long one : input.values()) {
                    // A slow reducer is alive as long as this number grows.
                    assertEquals(before + sums.merge(input.key(), one, Long::sum), input.taken());
                }
            }
        }

        assertEquals(records, segment.rows());
        assertEquals(records / 2, sums.get("frequent"));
        assertEquals(records, sums.values().stream().mapToLong(sum -> sum).sum());
        assertTrue(segment.source().length() < 20_000);
    }

    @Test
    void aReducerMayChangeTheValuesOfARunAndLeaveSomeUnread() throws IOException {
        ShuffleShape<String, byte[]> arrays = new ShuffleShape<>(
                shape.keys(), Codecs.value(byte[].class), Optional.empty(), Optional.empty(), List.of(), 1);
        SegmentWriter.Written segment = sent(arrays, 0, out -> {
                    for (int i = 0; i < 40_000; i++) {
                        out.emit("key" + i % 3, new byte[] {(byte) (i % 3)});
                    }
                })
                .get(0);
        List<Byte> seen = new ArrayList<>();
        try (Partition partition =
                TestSegments.sorting(List.of(segment.source()), arrays, TestSegments.settings(1 << 20, scratch))) {
            for (var input = new ReduceInput<>(partition, arrays); input.nextGroup(); ) {
                Iterator<byte[]> values = input.values().iterator();
                seen.add(values.next()[0]++);
                seen.add(values.next()[0]++);
            }
        }
        assertEquals("[0, 0, 1, 1, 2, 2]", seen.toString());
    }

    /** A join or a lookup of the same records shares the reducer's shuffle. */
    @Test
    void aTableGetsSingleRecords() throws IOException {
        Map<String, List<String>> groups = new HashMap<>();
        PartitionRecords.readEncoded(
                sent(0).stream().map(SegmentWriter.Written::source).toList(),
                (key, value) -> groups.computeIfAbsent(shape.keys().decode(key.copy()), first -> new ArrayList<>())
                        .add(shape.values().decode(value.copy())));
        assertTrue(expected().equals(groups), "seed " + SEED);
    }

    @Test
    void sortingASortedSegmentWithoutListsKeepsItsBytes() throws IOException {
        var one = TestSegments.words(null, 1);
        List<SegmentSource> ordered =
                TestSegments.sent(one, out -> List.of("a", "a", "b").forEach(word -> out.emit(word, 1L)));
        PagedBytes bytes = TestSegments.memory();
        try (Sorter sorter = new Sorter(flat, one.keys(), TestSegments.settings(1 << 20, scratch))) {
            SegmentSource sorted = sorter.write(sorter.sort(ordered), bytes).source();
            bytes.seal();
            assertArrayEquals(
                    ordered.get(0).open().readAllBytes(), sorted.open().readAllBytes());
        }
    }
}
