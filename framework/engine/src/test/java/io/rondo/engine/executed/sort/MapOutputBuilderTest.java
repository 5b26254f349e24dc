package io.rondo.engine.executed.sort;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.segment.TestSegments;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A map leaves one complete file or none. */
class MapOutputBuilderTest {
    private static final long MIN_MEMORY = 600 << 10;

    @TempDir
    Path directory;

    private MapOutputBuilder<String, Long> builder(long memory, Path scratch) {
        return new MapOutputBuilder<>(
                TestSegments.words(null, 3),
                TestSegments.settings(memory, scratch),
                directory.resolve("map-output"),
                new AttemptTimer());
    }

    /** Two attempts of a map are compared by their digests. */
    @Test
    void digestsDoNotDependOnTheNumberOfSpills() throws IOException {
        List<List<MapOutput.Segment>> outputs = new ArrayList<>();
        for (long memory : new long[] {MIN_MEMORY, 3 << 20, 100 << 20}) {
            Random random = new Random(1);
            try (MapOutputBuilder<String, Long> builder = builder(memory, directory.resolve("scratch"))) {
                for (long i = 0; i < 60_000; i++) {
                    builder.emit(Integer.toString(random.nextInt(4_000), 36), i);
                }
                outputs.add(builder.finish().segments());
            }
        }
        assertEquals(outputs.get(0), outputs.get(1));
        assertEquals(outputs.get(0), outputs.get(2));
        assertEquals(0, TestSegments.files(directory.resolve("scratch")));
    }

    /** The last attempt gets the array that the one before has left, with its bytes. */
    @Test
    void theBufferGrowsOnlyAsFarAsMemoryIsGranted() throws IOException {
        List<List<MapOutput.Segment>> outputs = new ArrayList<>();
        for (long granted : new long[] {0, 200 << 20, 200 << 20}) {
            Path scratch = directory.resolve("scratch");
            DataSettings settings = new DataSettings(40 << 20, scratch, new WorkerMemory(granted, 1).open());
            try (MapOutputBuilder<String, Long> builder = new MapOutputBuilder<>(
                    TestSegments.words(null, 3), settings, directory.resolve("map-output"), new AttemptTimer())) {
                for (long i = 0; i < 6_000; i++) {
                    builder.emit(i * 7_919 % 1_000 + "x".repeat(1_000), i);
                }
                assertEquals(granted == 0 ? 1 : 0, TestSegments.files(scratch));
                outputs.add(builder.finish().segments());
            }
        }
        assertEquals(outputs.get(0), outputs.get(1));
        assertEquals(outputs.get(0), outputs.get(2));
    }

    @Test
    void aLargeSplitGetsABufferOfItsSizeIfThatFits() {
        DataSettings settings = TestSegments.settings(400 << 20, directory);
        assertEquals(settings.largestSortArena(), settings.forSplitOf(64 << 20).largestSortArena());
        assertEquals(136 << 20, settings.forSplitOf(128 << 20).largestSortArena());
        assertEquals(settings.largestSortArena(), settings.forSplitOf(1 << 30).largestSortArena());
    }

    @Test
    void aSpillThatCannotBeWrittenFailsTheMapAndLeavesNoFile() throws IOException {
        Path inTheWay = Files.createFile(directory.resolve("a-file-where-the-directory-should-be"));
        try (MapOutputBuilder<String, Long> builder = builder(MIN_MEMORY, inTheWay)) {
            UncheckedIOException told = assertThrows(UncheckedIOException.class, () -> {
                for (long i = 0; i < 100_000; i++) {
                    builder.emit("word", i);
                }
            });
            assertTrue(told.getStackTrace()[0].getClassName().startsWith("io.rondo.engine"), told::toString);
        }
        assertFalse(Files.exists(directory.resolve("map-output")));
    }

    @Test
    void anUnfinishedOutputIsDeleted() throws IOException {
        try (MapOutputBuilder<String, Long> builder = builder(MIN_MEMORY, directory.resolve("scratch"))) {
            for (long i = 0; i < 100_000; i++) {
                builder.emit("word", i);
            }
        }
        assertFalse(Files.exists(directory.resolve("map-output")));
        assertEquals(0, TestSegments.files(directory.resolve("scratch")));
    }
}
