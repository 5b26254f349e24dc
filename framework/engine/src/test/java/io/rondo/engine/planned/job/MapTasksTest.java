package io.rondo.engine.planned.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Aggregates;
import io.rondo.api.Combiner;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Program;
import io.rondo.api.Reducer;
import io.rondo.api.SaveMode;
import io.rondo.api.Text;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFormat;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.executed.sampling.KeySampler;
import io.rondo.engine.planned.JobSubmitter;
import io.rondo.engine.planned.job.InputSplitter.Cut;
import io.rondo.engine.recorded.InputSplit;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MapTasksTest {
    private static final byte[] TEXT = "one two\n".repeat(512 << 10).getBytes(StandardCharsets.UTF_8);

    @TempDir
    static Path directory;

    private static Path lines;

    interface Steps extends Function<Dataset<Long, String>, Dataset<?, ?>> {}

    static class Words implements Mapper<Long, String, String, Long> {
        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            out.emit(line, offset);
        }
    }

    static final class SkipsHeader extends Words {
        private boolean begun;

        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            if (begun) {
                out.emit(line, offset);
            }
            begun = true;
        }
    }

    static final class First implements Reducer<String, Long, String, Long> {
        @Override
        public void reduce(String key, Iterable<Long> values, Emitter<String, Long> out) {
            out.emit(key, values.iterator().next());
        }
    }

    record Sum() implements Combiner<Long> {
        @Override
        public Long combine(Long a, Long b) {
            return a + b;
        }
    }

    @BeforeAll
    static void write() throws IOException {
        lines = Files.write(directory.resolve("lines"), TEXT);
    }

    private static List<InputSplit> splits(Path input, int slots, Map<String, String> settings, Steps steps) {
        Program program = (plan, args) ->
                steps.apply(plan.read(Text.lines(input.toString()))).write(Text.table(directory + "/out"));
        JobRequest request = JobRequest.of(
                new LoadedProgram(program, null),
                List.of(),
                List.of(),
                settings,
                Settings.of(Map.of(
                        SettingKey.SLOTS.key(),
                        Integer.toString(slots),
                        SettingKey.WORKER_MEMORY.key(),
                        settings.getOrDefault(SettingKey.WORKER_MEMORY.key(), "8g"))),
                SaveMode.ERROR_IF_EXISTS);
        JobPlanner.PlannedJob job = new JobSubmitter(
                        uri -> new LocalStorage(), new PathResolution(true), KeySampler::withRanges)
                .prepare(request, output -> {});
        assertEquals(job.splits().size(), job.graph().stages().get(0).tasks());
        return job.splits();
    }

    private static int tasks(Steps steps) {
        return splits(lines, 3, Map.of(), steps).size();
    }

    private static Dataset<?, ?> reduced(Dataset<Long, String> in) {
        return in.map(Words.class).reduce(First.class);
    }

    @Test
    void eachSlotGetsAPieceOfAtLeastOneMebibyte() {
        assertEquals(1, splits(lines, 1, Map.of(), MapTasksTest::reduced).size());
        assertEquals(3, tasks(MapTasksTest::reduced));
        assertEquals(4, splits(lines, 64, Map.of(), MapTasksTest::reduced).size());
        assertEquals(
                1,
                splits(lines, 64, Map.of("rondo.split-size", "64m"), MapTasksTest::reduced)
                        .size());
    }

    @Test
    void slotsForWhichMemoryIsShortGetNoPiece() {
        assertEquals(
                3,
                splits(lines, 64, Map.of("rondo.worker-memory", "72m"), MapTasksTest::reduced)
                        .size());
        assertEquals(
                2,
                splits(lines, 64, Map.of("rondo.worker-memory", "8m"), MapTasksTest::reduced)
                        .size());
    }

    @Test
    void soDoTheTasksOfFolds() {
        assertEquals(3, tasks(in -> in.map(Words.class).fold(new Sum())));
        assertEquals(3, tasks(in -> in.groupBy(line -> line).count()));
        assertEquals(3, tasks(in -> in.groupBy(line -> line).aggregate(Aggregates.sum(String::length))));
    }

    @Test
    void aTaskThatWritesOrHasStateIsNotCut() {
        assertEquals(1, tasks(in -> in.map(Words.class)), "it writes");
        assertEquals(1, tasks(in -> in.map(SkipsHeader.class).reduce(First.class)));
    }

    @Test
    void aTaskTakesSeveralSplitsOfColumnsInALargeJob() {
        MapTasks rule = new MapTasks(2, true, 160);
        InputFormat<?, ?> format = Text.lines("in").format();
        assertEquals(27, rule.splitBytes(160, 160, format, Cut.COLUMNS_TO_SHUFFLE, 8), "six tasks in place of twenty");
        assertEquals(10, rule.splitBytes(40, 160, format, Cut.COLUMNS_TO_SHUFFLE, 8), "two for each slot at least");
        assertEquals(8, rule.splitBytes(159, 159, format, Cut.COLUMNS_TO_SHUFFLE, 8));
        assertEquals(8, rule.splitBytes(160, 160, format, Cut.FITTED, 8));
    }

    @Test
    void thePiecesHaveEachByteOnceAndInOrderAndLeaveACompressedFileWhole() throws IOException {
        Path files = Files.createDirectory(directory.resolve("files"));
        Files.write(files.resolve("a"), TEXT);
        Files.write(files.resolve("b"), new byte[0]);
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(files.resolve("c"))) {
            {
                def.setLevel(Deflater.NO_COMPRESSION);
            }
        }) {
            out.write(TEXT);
        }
        List<FileSlice> slices = splits(files, 8, Map.of(), MapTasksTest::reduced).stream()
                .flatMap(split -> split.slices().stream())
                .toList();

        assertEquals(
                "aaaabc",
                slices.stream()
                        .map(slice -> slice.uri().substring(slice.uri().length() - 1))
                        .reduce("", String::concat));
        long next = 0;
        for (FileSlice slice : slices) {
            assertEquals(next, slice.start());
            next = slice.start() + slice.length() == slice.fileLength() ? 0 : next + slice.length();
        }
        assertEquals(0, next);
    }
}
