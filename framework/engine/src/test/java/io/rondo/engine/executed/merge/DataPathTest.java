package io.rondo.engine.executed.merge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Combiner;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.TestSegments;
import io.rondo.engine.executed.sort.MapOutputBuilder;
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
    // gives the smallest arenas, so that spills are written and merged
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
        List<MapOutput> outputs = new ArrayList<>();
        for (int map = 0; map < 1 + random.nextInt(3); map++) {
            DataSettings settings = TestSegments.settings(TINY_MEMORY, directory);
            try (MapOutputBuilder<String, Long> builder =
                    new MapOutputBuilder<>(shape, settings, directory.resolve("map-" + map), new AttemptTimer())) {
                for (int i = random.nextInt(60_000); i > 0; i--) {
                    String key = randomKey(random);
                    long value = random.nextInt(100) - 20L;
                    expected.merge(key, value, Long::sum);
                    builder.emit(key, value);
                }
                outputs.add(builder.finish());
            }
        }
        TreeMap<String, Long> actual = new TreeMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            int wanted = partition;
            List<SegmentSource> sources =
                    outputs.stream().map(output -> output.source(wanted)).toList();
            byte[] before = null;
            try (ReduceInput<String, Long> input = new ReduceInput<>(
                    sources, shape, TestSegments.settings(TINY_MEMORY, directory), new AttemptTimer())) {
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
        try (MapOutputBuilder<String, String> builder = new MapOutputBuilder<>(
                shape, TestSegments.settings(TINY_MEMORY, directory), directory.resolve("map"), new AttemptTimer())) {
            builder.emit("a", "1");
            builder.emit(key, value);
            builder.emit("z", "2");
            MapOutput output = builder.finish();
            try (ReduceInput<String, String> input = new ReduceInput<>(
                    List.of(output.source(0)),
                    shape,
                    TestSegments.settings(TINY_MEMORY, directory),
                    new AttemptTimer())) {
                assertTrue(input.nextGroup());
                assertTrue(input.nextGroup());
                assertEquals(key, input.key());
                assertEquals(value, input.values().iterator().next());
            }
        }
    }
}
