package io.rondo.engine.executed.shuffle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Emitter;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.EncodedOrder;
import io.rondo.engine.data.shuffle.RawKey;
import io.rondo.engine.data.shuffle.RawKeys;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.TestSegments;
import io.rondo.engine.executed.table.FlatRows;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Raw records reach their partitions as a stable sort would order them, through spills and merges of several passes. */
class OwnOrderTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int PARTITIONS = 3;

    private static final EncodedOrder BYTES =
            (a, aAt, aLength, b, bAt, bLength) -> Arrays.compareUnsigned(a, aAt, aAt + aLength, b, bAt, bAt + bLength);

    @TempDir
    Path directory;

    private final Random random = new Random(SEED);
    private final AttemptTimer timer = new AttemptTimer();

    @SuppressWarnings("ArrayRecordComponent") // records are told apart by their numbers
    private record Sent(int partition, byte[] key, int number) {}

    @Test
    void keysWithoutAnOrderSortByTheirBytes() throws IOException {
        check(Optional.empty());
    }

    @Test
    void anOrderMayReverseTheBytes() throws IOException {
        check(Optional.of((a, aAt, aLength, b, bAt, bLength) -> BYTES.compare(b, bAt, bLength, a, aAt, aLength)));
    }

    @Test
    void differentKeysThatTieStayInTheOrderInWhichTheyWereSent() throws IOException {
        check(Optional.of((a, aAt, aLength, b, bAt, bLength) -> Integer.compare(aLength % 5, bLength % 5)));
    }

    @Test
    void anOrderThatContradictsItselfLosesNoRecord() throws IOException {
        ShuffleShape<RawKey, ByteView> shape =
                shape(Optional.of((a, aAt, aLength, b, bAt, bLength) -> random.nextInt()));
        List<Sent> sent = new ArrayList<>();
        List<List<SegmentSource>> maps = maps(shape, sent);
        for (int partition = 0; partition < PARTITIONS; partition++) {
            assertEquals(
                    expected(sent, partition, Comparator.comparing(Sent::number)),
                    merged(shape, maps, partition, sent).stream().sorted().toList(),
                    "-Drondo.seed=" + SEED);
        }
    }

    private void check(Optional<EncodedOrder> order) throws IOException {
        ShuffleShape<RawKey, ByteView> shape = shape(order);
        List<Sent> sent = new ArrayList<>();
        List<List<SegmentSource>> maps = maps(shape, sent);
        Comparator<Sent> byKey = (a, b) -> order.orElse(BYTES).compare(a.key, 0, a.key.length, b.key, 0, b.key.length);
        for (int partition = 0; partition < PARTITIONS; partition++) {
            assertEquals(
                    expected(sent, partition, byKey), merged(shape, maps, partition, sent), "-Drondo.seed=" + SEED);
        }
        assertEquals(0, TestSegments.files(directory.resolve("scratch")));
    }

    private static List<Integer> expected(List<Sent> sent, int partition, Comparator<Sent> order) {
        return sent.stream()
                .filter(record -> record.partition == partition)
                .sorted(order)
                .map(Sent::number)
                .toList();
    }

    private static ShuffleShape<RawKey, ByteView> shape(Optional<EncodedOrder> order) {
        return new ShuffleShape<>(
                new RawKeys(() -> order),
                Codecs.key(ByteView.class),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                PARTITIONS);
    }

    private DataSettings settings() {
        return new DataSettings(0, directory.resolve("scratch"), new WorkerMemory(0, 1).open(), timer, () -> {});
    }

    /** The first map makes more runs than one merge can take, and the second has no records. */
    private List<List<SegmentSource>> maps(ShuffleShape<RawKey, ByteView> shape, List<Sent> sent) throws IOException {
        List<List<SegmentSource>> maps = new ArrayList<>();
        for (int records : new int[] {45_000, 0, 1, random.nextInt(50), random.nextInt(2_000)}) {
            maps.add(TestSegments.sent(shape, builder -> {
                for (int i = 0; i < records; i++) {
                    sent.add(new Sent(random.nextInt(PARTITIONS), randomKey(), sent.size()));
                    emit(sent.get(sent.size() - 1), builder);
                }
            }));
        }

        return maps;
    }

    /** Many are equal, empty, or alike beyond the prefixes that a merge caches. */
    private byte[] randomKey() {
        byte[] key = new byte[random.nextInt(24)];
        for (int i = Math.max(0, key.length - 3); i < key.length; i++) {
            key[i] = (byte) (random.nextInt(3) - 1);
        }
        return key;
    }

    private static void emit(Sent record, Emitter<RawKey, ByteView> builder) {
        RawKey key = new RawKey();
        key.partition = record.partition;
        key.bytes.set(record.key, 0, record.key.length);
        builder.emit(
                key, new ByteView(ByteBuffer.allocate(4).putInt(record.number).array()));
    }

    private List<Integer> merged(
            ShuffleShape<?, ?> shape, List<List<SegmentSource>> maps, int partition, List<Sent> sent)
            throws IOException {
        List<SegmentSource> sources =
                maps.stream().map(map -> map.get(partition)).toList();
        List<Integer> numbers = new ArrayList<>();
        try (Partition sorted = TestSegments.sorting(sources, shape, settings())) {
            for (RowCursor<?, ?> rows = new RowCursor<>(sorted, shape); rows.hasRow(); rows.advance()) {
                int number = ByteBuffer.wrap(
                                rows.view(FlatRows.VALUES, new ByteView()).copy())
                        .getInt();
                assertEquals(new ByteView(sent.get(number).key), rows.view(FlatRows.KEYS, new ByteView()));
                numbers.add(number);
            }
        }
        TreeMap<String, Long> counters = new TreeMap<>();
        timer.count("reduce", counters);
        assertTrue(counters.get("rondo.spills") > settings().fanIn(), counters::toString);
        return numbers;
    }
}
