package io.rondo.engine.executed.sort;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.RowSetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.PagedBytes;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.SegmentWriter;
import io.rondo.engine.executed.segment.TestSegments;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.recorded.CounterNames;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.Utf8;
import io.rondo.plan.cores.IdleCores;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rows of any columns come out as a stable sort would order them, and in the same batches with any memory. */
class SorterTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final Shape ROWS = Shape.of(Row.class);

    record Key(String group, int rank) {}

    record Row(
            int number,
            String text,
            String code,
            Double score,
            LocalDate day,
            DayOfWeek weekday,
            Instant time,
            BigDecimal amount,
            UUID id) {}

    private record Sent(Key key, Row row) {}

    @TempDir
    Path scratch;

    private final Random random = new Random(SEED);
    private final FlatRows flat = new FlatRows(new Layout(Shape.NOTHING, ROWS));

    @Test
    void uniqueKeys() throws IOException {
        check(Codecs.key(Key.class), () -> new Key("\0".repeat(random.nextInt(20)), random.nextInt()));
    }

    @Test
    void repeatedKeys() throws IOException {
        check(Codecs.key(Key.class), () -> new Key("k".repeat(random.nextInt(40)), random.nextInt(3)));
    }

    @Test
    void repeatedGroupsWithRanks() throws IOException {
        check(
                Codecs.grouped(Codecs.key(Key.class), List.of("group")),
                () -> new Key("g" + random.nextInt(1 + random.nextInt(500)), random.nextInt(-50, 50)));
    }

    @Test
    void oneFrequentKeyAmongUniqueOnes() throws IOException {
        check(Codecs.key(Key.class), () -> new Key("", random.nextBoolean() ? 0 : random.nextInt()));
    }

    @Test
    void firstRowsThatAreMuchWiderThanTheRest() throws IOException {
        List<Sent> rows = new ArrayList<>();
        for (int number = 0; number < 12_000; number++) {
            String text = "é".repeat(number < 5 ? 120_000 : 1);
            rows.add(new Sent(
                    new Key("", random.nextInt()), new Row(number, text, null, null, null, null, null, null, null)));
        }
        check(Codecs.key(Key.class), rows);
    }

    @Test
    void aSpillThatCannotBeWrittenFailsTheSort() throws IOException {
        Codec<Key> keys = Codecs.key(Key.class);
        List<SegmentSource> segments = segments(rows(() -> new Key("", 0)), keys);
        try (Sorter sorter =
                new Sorter(flat, keys, TestSegments.settings(0, Files.createFile(scratch.resolve("in-the-way"))))) {
            assertThrows(IOException.class, () -> sorter.sort(segments));
        }
    }

    @Test
    void aTableTakesTheMemoryOfASortAtAnyMomentAndIdleCoresChangeNoBatch() throws IOException {
        Codec<Key> keys = Codecs.key(Key.class);
        List<SegmentSource> segments = segments(rows(() -> new Key("k", random.nextInt(900))), keys);
        Set<Integer> digests = new HashSet<>();
        // The sorter reports progress for each of the 20 chunks that it loads, and then for each batch.
        for (int moment : new int[] {Integer.MAX_VALUE, 10, 20, 22, 27}) {
            WorkerMemory memory = new WorkerMemory(1 << 30, 1);
            AtomicInteger reports = new AtomicInteger();
            DataSettings settings = new DataSettings(1 << 19, scratch, memory.open(), new AttemptTimer(), () -> {
                if (reports.incrementAndGet() == moment) {
                    CompletableFuture.runAsync(() -> memory.open().pin("table", 1L << 31, () -> {}))
                            .join();
                }
            });
            IdleCores cores = IdleCores.open(() -> moment == Integer.MAX_VALUE ? 0 : 2, System::nanoTime);
            try (cores;
                    Sorter sorter = new Sorter(flat, keys, settings)) {
                digests.add(sorter.write(sorter.sort(segments), TestSegments.memory())
                        .digest());
                Map<String, Long> counters = new HashMap<>();
                settings.timer().count("reduce", counters);
                assertTrue(moment > 22 || counters.containsKey(CounterNames.SPILLED_SORT_RECORDS), "at " + moment);
            }
            assertEquals(0, TestSegments.files(scratch));
        }
        assertEquals(1, digests.size(), "seed " + SEED);
    }

    @Test
    void idleCoresSortLargeRangesAsOneThreadDoes() {
        int size = 120_000;
        Column keys = Column.ofCompact(Compact.TEXT, size);
        for (int row = 0; row < size; row++) {
            int start = keys.packed.position;
            Utf8.encode(List.of("", "a", "a long prefix").get(row % 3) + random.nextInt(size), keys.packed);
            keys.numbers[row] = Column.span(start, keys.packed.position);
        }
        int[] alone = IntStream.range(0, size).toArray();
        int[] whole = alone.clone();
        int[] begun = alone.clone();
        KeySort sort = new PointerSort(new RowOrder.Spans(keys));
        sort.sort(alone, 0, size);
        IdleCores cores = IdleCores.open(() -> 7, System::nanoTime);
        try (cores) {
            sort.sort(whole, 0, size);
            sort.begin(begun, size);
            sort.finish(0, size, size);
        }
        assertArrayEquals(alone, whole, "seed " + SEED);
        assertArrayEquals(alone, begun, "seed " + SEED);
    }

    private <T> T orNull(T value) {
        return random.nextInt(10) == 0 ? null : value;
    }

    /** So rare that some batches have such a value and others have none. */
    private boolean rarely() {
        return random.nextInt(3_000) == 0;
    }

    private List<Sent> rows(Supplier<Key> keys) {
        List<Sent> rows = new ArrayList<>();
        for (int number = 0; number < 12_000; number++) {
            Row row = new Row(
                    number,
                    orNull("é".repeat(rarely() ? 120_000 : random.nextInt(9))),
                    orNull(("\0é" + number + "abc").substring(0, random.nextInt(7))),
                    orNull(random.nextGaussian()),
                    orNull(LocalDate.ofEpochDay(random.nextInt(-900_000, 900_000))),
                    orNull(DayOfWeek.of(1 + random.nextInt(7))),
                    orNull(Instant.ofEpochSecond(random.nextInt(), rarely() ? 1 : 0)),
                    orNull(BigDecimal.valueOf(rarely() ? Long.MAX_VALUE : random.nextInt(), random.nextInt(4))),
                    orNull(new UUID(number, 0)));
            rows.add(new Sent(keys.get(), rarely() ? null : row));
        }
        return rows;
    }

    private List<SegmentSource> segments(List<Sent> rows, Codec<Key> codec) throws IOException {
        PagedBytes bytes = TestSegments.memory();
        List<SegmentSource> segments = new ArrayList<>();
        int count = 600;
        for (int from = 0; from < rows.size(); from += count) {
            Column keys = Column.ofCompact(Compact.TEXT, count);
            Column[] values = ROWS.allocate(count);
            RowSetter setter = ROWS.setter();
            setter.bind(values, count);
            for (int row = 0; row < count; row++) {
                int start = keys.packed.position;
                codec.write(rows.get(from + row).key, keys.packed);
                keys.numbers[row] = Column.span(start, keys.packed.position);
                setter.set(row, rows.get(from + row).row);
            }
            SegmentWriter writer = new SegmentWriter(bytes);
            writer.write(
                    0,
                    new Chunks(flat.schema())
                            .encode(flat.flatten(keys, values, Column.ALL_ROWS, count), Column.ALL_ROWS, 0, count));
            segments.add(writer.end().source());
        }
        bytes.seal();
        return segments;
    }

    private void check(Codec<Key> keys, Supplier<Key> drawn) throws IOException {
        check(keys, rows(drawn));
    }

    private void check(Codec<Key> keys, List<Sent> rows) throws IOException {
        List<Sent> expected = new ArrayList<>(rows);
        List<SegmentSource> segments = segments(expected, keys);
        expected.sort(
                Comparator.comparing(Sent::key, Comparator.comparing(Key::group).thenComparingInt(Key::rank)));
        Set<Integer> digests = new HashSet<>();
        for (long memory : new long[] {0, 900 << 10, 1 << 30}) {
            DataSettings settings =
                    new DataSettings(0, scratch, new WorkerMemory(memory, 1).open(), new AttemptTimer(), () -> {});
            PagedBytes bytes = TestSegments.memory();
            try (Sorter sorter = new Sorter(flat, keys, settings)) {
                SegmentWriter.Written sorted = sorter.write(sorter.sort(segments), bytes);
                bytes.seal();
                assertEquals(memory < 1 << 30, TestSegments.files(scratch) > 0, "it spills only if memory is short");
                assertTrue(expected.equals(read(sorted.source(), keys)), memory + " bytes, seed " + SEED);
                digests.add(sorted.digest());
            }
            assertEquals(0, TestSegments.files(scratch));
            assertTrue(settings.share().acquire(memory * 3 / 4), "the memory was returned");
        }
        assertEquals(1, digests.size(), "seed " + SEED);
    }

    private List<Sent> read(SegmentSource segment, Codec<Key> codec) throws IOException {
        List<Sent> rows = new ArrayList<>();
        RowGetter values = ROWS.getter();
        try (Run run = new StoredRun(List.of(segment), flat.schema())) {
            for (int count = run.next(); count > 0; count = run.next()) {
                Column keys = run.columns()[FlatRows.KEYS];
                values.bind(flat.restore(run.columns(), count));
                for (int row = 0; row < count; row++) {
                    rows.add(new Sent(
                            codec.read(new ByteInput().reset(keys.packed.bytes, keys.start(row), keys.length(row))),
                            (Row) values.get(row)));
                }
            }
        }
        return rows;
    }
}
