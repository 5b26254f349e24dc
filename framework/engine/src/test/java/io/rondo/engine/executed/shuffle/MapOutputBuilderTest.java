package io.rondo.engine.executed.shuffle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Text;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.segment.TestSegments;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.engine.planned.physical.Buffers;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.recorded.Plans;
import io.rondo.engine.recorded.graph.JobPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A map leaves the same complete output with any memory, or none. */
class MapOutputBuilderTest {
    private static final JobPlan PLAN = Plans.define(
            (plan, args) ->
                    plan.read(Text.lines("in")).keyBy(line -> line).byKey().write(Text.table("out")),
            List.of());
    private static final Shuffle SHUFFLE = Shuffle.of(0, 2, 0, Shuffle.Content.RECORDS, 3, new Buffers(0, 0, 1, 0));

    @TempDir
    Path directory;

    private static MapOutputBuilder builder(Shuffle shuffle, long memory, Path scratch) {
        DataSettings settings =
                new DataSettings(0, scratch, new WorkerMemory(memory, 1).open(), new AttemptTimer(), () -> {});
        return new MapOutputBuilder(PLAN, List.of(shuffle), settings, settings.share());
    }

    private static void fill(MapOutputBuilder builder) {
        Random random = new Random(1);
        var sender = new RowSender<>(SHUFFLE.receiving(PLAN), FlatRows.of(SHUFFLE, PLAN), builder.buckets(SHUFFLE));
        for (int i = 0; i < 60_000; i++) {
            sender.emit(Integer.toString(random.nextInt(4_000), 36), "value " + i);
        }
        sender.flush();
    }

    /** Two attempts of a map are compared by their digests. */
    @Test
    void digestsDoNotDependOnMemoryAndASmallOutputNeedsNoDisk() throws IOException {
        Path scratch = Files.createDirectory(directory.resolve("scratch"));
        Path file = directory.resolve("map-output");
        for (Shuffle shuffle : List.of(SHUFFLE, SHUFFLE.sorting(Optional.empty(), true))) {
            Set<MapOutput> outputs = new HashSet<>();
            for (long memory : new long[] {0, 600 << 10, 100 << 20}) {
                try (MapOutputBuilder builder = builder(shuffle, memory, scratch)) {
                    fill(builder);
                    try (MapOutputBuilder.Finished output = builder.finish()) {
                        assertEquals(memory < 100 << 20, TestSegments.files(scratch) > 0);
                        output.writeTo(file);
                        outputs.add(output.in(file));
                    }
                }
            }
            assertEquals(1, outputs.size());
            assertEquals(0, TestSegments.files(scratch));
            List<ByteView> keys = TestSegments.Pair.allOf(
                            outputs.iterator().next().source(1))
                    .stream()
                    .map(pair -> new ByteView(pair.key()))
                    .toList();
            assertEquals(shuffle.presorted(), keys.equals(keys.stream().sorted().toList()));
        }
    }

    @Test
    void aSpillThatCannotBeWrittenFailsTheMapEvenIfItsCodeGoesOn() throws IOException {
        try (MapOutputBuilder builder = builder(SHUFFLE, 0, Files.createFile(directory.resolve("in-the-way")))) {
            UncheckedIOException told = assertThrows(UncheckedIOException.class, () -> fill(builder));
            assertTrue(told.getStackTrace()[0].getClassName().startsWith("io.rondo.engine"), told::toString);
            assertTrue(told.getMessage().contains("the scratch directory " + directory), told::toString);
            assertEquals(told, assertThrows(UncheckedIOException.class, builder::check));
        }
    }

    @Test
    void anUnfinishedOutputIsDeleted() throws IOException {
        try (MapOutputBuilder builder = builder(SHUFFLE, 0, directory)) {
            fill(builder);
            assertEquals(1, TestSegments.files(directory));
        }
        assertEquals(0, TestSegments.files(directory));
    }
}
