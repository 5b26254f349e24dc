package io.rondo.engine.executed.shuffle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Combiner;
import io.rondo.api.codec.Descending;
import io.rondo.base.disk.Disk;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.TestSegments;
import io.rondo.testing.jqwik.UsualTries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * With any amount of memory, reducers get the same groups in the same order as from the simple shuffle of {@code
 * rondo-testing}.
 */
class ShuffleOracleTest {
    private static final long MIN_MEMORY = 600 << 10;

    record Reading(String station, @Descending int day) {}

    private static final class Unwritable extends Error {
        private static final long serialVersionUID = 1L;
    }

    /** A key that sometimes fails while it is written. */
    record Touchy(String first, String second) {
        @Override
        public String second() {
            if (second.startsWith("7")) {
                throw new Unwritable();
            }
            return second;
        }

        @Override
        public String toString() {
            return first + "/" + second;
        }
    }

    /** A group's key and its values in their order. */
    private record Group<K, V>(K key, List<V> values) {}

    /** Passes the same records through both shuffles and compares the groups of each partition. */
    private static final class Both<K, V> implements AutoCloseable {
        private final Path directory;
        private final ShuffleShape<K, V> shape;
        private final ListShuffle<K, V> oracle;
        private final long memory;
        private final List<List<SegmentSource>> outputs = new ArrayList<>();

        Both(Codec<K> keys, Codec<V> values, Optional<Combiner<V>> fold, int partitions, long memory)
                throws IOException {
            this.directory = Files.createTempDirectory("shuffle");
            this.memory = memory;
            this.shape = new ShuffleShape<>(keys, values, fold, Optional.empty(), List.of(), partitions);
            this.oracle = new ListShuffle<>(shape);
        }

        private DataSettings settings() {
            return TestSegments.settings(memory, directory.resolve("scratch"));
        }

        /** Runs one map that emits {@code count} records. */
        void map(int count, IntFunction<K> key, IntFunction<V> value) throws IOException {
            outputs.add(TestSegments.sent(shape, builder -> {
                for (int i = 0; i < count; i++) {
                    K k = key.apply(i);
                    V v = value.apply(i);
                    assertEquals(isTaken(() -> oracle.add(k, v)), isTaken(() -> builder.emit(k, v)));
                }
            }));
        }

        private static boolean isTaken(Runnable emit) {
            try {
                emit.run();
                return true;
            } catch (Unwritable e) {
                return false;
            }
        }

        void compare() throws Exception {
            for (int partition = 0; partition < shape.partitions(); partition++) {
                List<Group<K, V>> expected = new ArrayList<>();
                oracle.reduce(partition, (key, values, out) -> expected.add(new Group<>(key, all(values))), null);
                assertEquals(expected, groups(partition));
            }
            assertTrue(
                    Files.notExists(directory.resolve("scratch"))
                            || TestSegments.files(directory.resolve("scratch")) == 0,
                    "nothing is left in scratch");
        }

        /** Checks the records and the number of keys that a reduce without a reducer gets, as objects and as views. */
        void compareRecords() throws Exception {
            for (int partition = 0; partition < shape.partitions(); partition++) {
                List<String> expected = new ArrayList<>();
                long[] groups = new long[1];
                oracle.reduce(
                        partition,
                        (key, values, out) -> {
                            groups[0]++;
                            values.forEach(value -> expected.add(key + " " + value));
                        },
                        null);
                for (boolean views : new boolean[] {false, true}) {
                    List<String> found = new ArrayList<>();
                    try (Partition sorted = TestSegments.sorting(sources(partition), shape, settings())) {
                        Received records = new PartitionRecords<>(sorted, shape, views);
                        while (records.next()) {
                            found.add(records.key() + " " + records.value());
                        }
                        assertEquals(groups[0], sorted.groups());
                    }
                    assertEquals(expected, found, views ? "as views" : "as objects");
                }
            }
        }

        private List<SegmentSource> sources(int partition) {
            return outputs.stream().map(output -> output.get(partition)).toList();
        }

        private List<Group<K, V>> groups(int partition) throws IOException {
            List<Group<K, V>> groups = new ArrayList<>();
            try (Partition sorted = TestSegments.sorting(sources(partition), shape, settings())) {
                ReduceInput<K, V> input = new ReduceInput<>(sorted, shape);
                while (input.nextGroup()) {
                    groups.add(new Group<>(input.key(), all(input.values())));
                }
            }
            return groups;
        }

        private static <T> List<T> all(Iterable<T> values) {
            List<T> list = new ArrayList<>();
            values.forEach(list::add);
            return list;
        }

        @Override
        public void close() throws IOException {
            Disk.deleteTree(directory);
        }
    }

    @Property(tries = 12)
    @UsualTries(4)
    void groupsByPartOfAKeyEqualThoseOfTheSimpleShuffle(
            @ForAll long seed,
            @ForAll @IntRange(min = 1, max = 5) int partitions,
            @ForAll @IntRange(min = 1, max = 4) int maps,
            @ForAll boolean grouped,
            @ForAll boolean folds)
            throws Exception {
        Random random = new Random(seed);
        Codec<Reading> whole = Codecs.key(Reading.class);
        Codec<Reading> keys = grouped ? Codecs.grouped(whole, List.of("station")) : whole;
        Optional<Combiner<String>> greatest = Optional.of((a, b) -> a.compareTo(b) > 0 ? a : b);
        try (Both<Reading, String> both = new Both<>(
                keys, Codecs.value(String.class), folds ? greatest : Optional.empty(), partitions, MIN_MEMORY)) {
            for (int map = 0; map < maps; map++) {
                both.map(
                        random.nextInt(20_000),
                        i -> new Reading("\0s".repeat(random.nextInt(3)) + random.nextInt(40), random.nextInt(30)),
                        i -> Integer.toString(random.nextInt(), 2 + random.nextInt(30)));
            }
            both.compare();
            if (!grouped) {
                both.compareRecords();
            }
        }
    }

    @Property(tries = 12)
    @UsualTries(4)
    void textRecordsEqualThoseOfTheSimpleShuffle(
            @ForAll long seed,
            @ForAll @IntRange(min = 1, max = 3) int partitions,
            @ForAll @IntRange(min = 0, max = 4) int maps,
            @ForAll boolean folds)
            throws Exception {
        Random random = new Random(seed);
        Codec<String> text = Codecs.key(String.class);
        Optional<Combiner<String>> joined = Optional.of((a, b) -> a.compareTo(b) > 0 ? a : b);
        try (Both<String, String> both =
                new Both<>(text, text, folds ? joined : Optional.empty(), partitions, MIN_MEMORY)) {
            for (int map = 0; map < maps; map++) {
                both.map(
                        random.nextInt(20_000),
                        i -> random.nextInt(100) == 0 ? "" : "é".repeat(random.nextInt(3)) + random.nextInt(3_000),
                        i -> Integer.toString(random.nextInt(), 36));
            }
            both.compareRecords();
        }
    }

    @Property(tries = 12)
    @UsualTries(4)
    void aRecordThatFailsToBeWrittenLeavesNoTrace(
            @ForAll long seed, @ForAll @IntRange(min = 1, max = 3) int partitions, @ForAll boolean folds)
            throws Exception {
        Random random = new Random(seed);
        Codec<Touchy> touchy = Codecs.key(Touchy.class);
        Optional<Combiner<Touchy>> least = Optional.of((a, b) -> a.toString().compareTo(b.toString()) < 0 ? a : b);
        IntFunction<Touchy> any = i -> new Touchy("k" + random.nextInt(30), Integer.toString(random.nextInt(200)));
        try (Both<Touchy, Touchy> both =
                new Both<>(touchy, touchy, folds ? least : Optional.empty(), partitions, MIN_MEMORY)) {
            // An immutable value is folded without being written, so with a fold only keys fail here.
            IntFunction<Touchy> values = i -> Stream.generate(() -> any.apply(i))
                    .filter(value -> !folds || Both.isTaken(() -> touchy.encode(value)))
                    .findFirst()
                    .orElseThrow();
            both.map(random.nextInt(20_000), any, values);
            both.compare();
        }
    }

    /** Makes so many runs that the merge needs several passes. */
    @Test
    @Tag("full")
    void sortingWithLittleMemoryGivesTheSameRecords() throws Exception {
        Random random = new Random(5);
        try (Both<Long, Long> both =
                new Both<>(Codecs.key(Long.class), Codecs.value(Long.class), Optional.empty(), 2, MIN_MEMORY)) {
            both.map(900_000, i -> random.nextLong() >> random.nextInt(60), i -> (long) i);
            both.compare();
        }
    }

    @Test
    @Tag("full")
    void foldingWithLittleMemoryGivesTheSameSums() throws Exception {
        Random random = new Random(6);
        try (Both<Long, Long> both =
                new Both<>(Codecs.key(Long.class), Codecs.value(Long.class), Optional.of(Long::sum), 2, MIN_MEMORY)) {
            both.map(580_000, i -> random.nextLong() >> random.nextInt(60), i -> (long) i);
            both.compare();
        }
    }

    @Test
    void oneKeyMayHaveAllValuesAndKeysMayHaveAMegabyte() throws Exception {
        String large = "k".repeat(1 << 20);
        try (Both<String, Long> both =
                new Both<>(Codecs.key(String.class), Codecs.value(Long.class), Optional.empty(), 2, MIN_MEMORY)) {
            both.map(300_000, i -> "the one", i -> (long) i);
            both.map(12, i -> large + i % 5, i -> (long) i);
            both.compare();
        }
    }
}
