package io.rondo.engine.executed.shuffle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Combiner;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.TestSegments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All emitted records come out of the merge, in groups, in the order of the keys' bytes. */
class DataPathTest {
    // so little that spills are written and merged
    private static final long TINY_MEMORY = 600 << 10;

    private static ShuffleShape<String, Long> shape(boolean folds, int partitions) {
        Optional<Combiner<Long>> fold = folds ? Optional.of(Long::sum) : Optional.empty();
        return new ShuffleShape<>(
                Codecs.key(String.class), Codecs.value(Long.class), fold, Optional.empty(), List.of(), partitions);
    }

    private static String randomKey(Random random) {
        int kind = random.nextInt(10);
        if (kind == 0) {
            return "\0".repeat(random.nextInt(12)); // zero bytes must differ from padding
        }
        if (kind == 1) {
            return "the same long prefix of them all " + random.nextInt(50);
        }
        if (kind == 2) {
            return "";
        }
        return Integer.toString(random.nextInt(3_000), 7);
    }

    @Property(tries = 15)
    void sumsByKeyEqualThoseOfASimpleMap(
            @ForAll long seed, @ForAll boolean folds, @ForAll @IntRange(min = 1, max = 7) int partitions)
            throws IOException {
        Random random = new Random(seed);
        Path directory = Files.createTempDirectory("data-path");
        ShuffleShape<String, Long> shape = shape(folds, partitions);
        TreeMap<String, Long> expected = new TreeMap<>();
        List<List<SegmentSource>> outputs = new ArrayList<>();
        for (int map = 0; map < 1 + random.nextInt(3); map++) {
            outputs.add(TestSegments.sent(shape, builder -> {
                for (int i = random.nextInt(60_000); i > 0; i--) {
                    String key = randomKey(random);
                    long value = random.nextInt(100) - 20L;
                    expected.merge(key, value, Long::sum);
                    builder.emit(key, value);
                }
            }));
        }
        TreeMap<String, Long> actual = new TreeMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            int wanted = partition;
            List<SegmentSource> sources =
                    outputs.stream().map(output -> output.get(wanted)).toList();
            byte[] before = null;
            try (Partition sorted =
                    TestSegments.sorting(sources, shape, TestSegments.settings(TINY_MEMORY, directory))) {
                ReduceInput<String, Long> input = new ReduceInput<>(sorted, shape);
                while (input.nextGroup()) {
                    long sum = 0;
                    for (long value : input.values()) {
                        sum += value;
                    }
                    byte[] key = input.key().getBytes(java.nio.charset.StandardCharsets.UTF_8);
                    assertTrue(before == null || Arrays.compareUnsigned(before, key) < 0, "keys ascend");
                    before = key;
                    actual.put(input.key(), sum);
                }
            }
        }
        assertEquals(expected, actual);
        io.rondo.base.disk.Disk.deleteTree(directory);
    }

    @Test
    void largeKeysAndValuesPassThroughTheShuffle(@TempDir Path directory) throws IOException {
        ShuffleShape<String, String> shape = new ShuffleShape<>(
                Codecs.key(String.class), Codecs.value(String.class), Optional.empty(), Optional.empty(), List.of(), 1);
        String key = "k".repeat(1 << 20);
        String value = "v".repeat(3 << 20);
        List<SegmentSource> output = TestSegments.sent(shape, builder -> {
            builder.emit("a", "1");
            builder.emit(key, value);
            builder.emit("z", "2");
        });
        try (Partition sorted = TestSegments.sorting(output, shape, TestSegments.settings(TINY_MEMORY, directory))) {
            ReduceInput<String, String> input = new ReduceInput<>(sorted, shape);
            assertTrue(input.nextGroup());
            assertTrue(input.nextGroup());
            assertEquals(key, input.key());
            assertEquals(value, input.values().iterator().next());
        }
    }
}
