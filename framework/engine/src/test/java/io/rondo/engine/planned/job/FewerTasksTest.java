package io.rondo.engine.planned.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Dataset;
import io.rondo.api.Input;
import io.rondo.api.Program;
import io.rondo.api.SaveMode;
import io.rondo.api.Text;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.RecordReader;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.executed.sampling.KeySampler;
import io.rondo.engine.planned.JobSubmitter;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.planned.stage.EarlyDrops;
import io.rondo.engine.planned.stage.JobSizes;
import io.rondo.engine.planned.stage.Layouts;
import io.rondo.engine.planned.stage.PhysicalPlanner;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.Plans;
import io.rondo.engine.recorded.graph.JobPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FewerTasksTest {
    record Sale(long shop) {}

    private static final InputFormat<Long, Sale> UNREAD = new InputFormat<>() {
        @Override
        public RecordReader<Long, Sale> open(InputFile file, FileSlice slice) {
            throw new AssertionError("planning reads no file");
        }

        @Override
        public boolean splittable() {
            return true;
        }

        @Override
        public String name() {
            return "sales";
        }
    };

    private static List<Integer> slicesOfTasks(int splits, Function<Dataset<Long, Sale>, Dataset<?, ?>> steps) {
        Input<Long, Sale> sales = new Input<>(List.of("in"), UNREAD, Long.class, Sale.class);
        JobPlan plan = Plans.define((all, args) -> steps.apply(all.read(sales)).write(Text.table("out")), List.of());
        List<FileSlice> slices = LongStream.range(0, splits)
                .mapToObj(start -> new FileSlice("file:/in", "", start, 1, splits, List.of()))
                .toList();
        List<InputSplit> tasks = new FewerTasks(plan, new Layouts(plan, List.of()), new ReducerCount(0, 2))
                .splits(
                        List.of(slices.stream()
                                .map(slice -> new InputSplit(0, List.of(slice)))
                                .toList()),
                        input -> false)
                .get(0);
        assertEquals(
                slices, tasks.stream().flatMap(task -> task.slices().stream()).toList());
        return tasks.stream().map(task -> task.slices().size()).toList();
    }

    @Test
    void splitsBeforeAShuffleAreSharedEvenlyAmongAMultipleOfTheSlots() {
        assertEquals(
                List.of(4, 4, 3, 3, 3, 3),
                slicesOfTasks(20, sales -> sales.groupBy(Sale::shop).count()));
        assertEquals(
                List.of(2, 1, 1, 1),
                slicesOfTasks(5, sales -> sales.groupBy(Sale::shop).count()));
        assertEquals(
                List.of(1, 1, 1),
                slicesOfTasks(3, sales -> sales.groupBy(Sale::shop).count()));
    }

    @ParameterizedTest
    @CsvSource({"0, 6", "160k, 6", "161k, 20"})
    void theBatchThresholdSaysFromWhichSizeOnSplitsAreMerged(String threshold, int tasks, @TempDir Path directory)
            throws IOException {
        Path file = Files.write(directory.resolve("sales"), new byte[160 << 10]);
        Input<Long, Sale> sales = new Input<>(List.of(file.toString()), UNREAD, Long.class, Sale.class);
        Program counts =
                (plan, args) -> plan.read(sales).groupBy(Sale::shop).count().write(Text.table("out"));
        JobRequest request = JobRequest.of(
                new LoadedProgram(counts, null),
                List.of(),
                List.of(),
                Map.of("rondo.batch-threshold", threshold, "rondo.split-size", "8k"),
                Settings.of(Map.of(SettingKey.SLOTS.key(), "2")),
                SaveMode.ERROR_IF_EXISTS);
        JobSubmitter submitter =
                new JobSubmitter(uri -> new LocalStorage(), new PathResolution(true), KeySampler::withRanges);
        assertEquals(tasks, submitter.explain(request).graph().stages().get(0).tasks());
    }

    @Test
    void tasksThatWriteKeepTheirSplits() {
        assertEquals(20, slicesOfTasks(20, sales -> sales.map(Sale::shop)).size());
    }

    private static int tasksOfSort(
            long megabytes, ReducerCount reducers, Function<Dataset<Long, Sale>, Dataset<?, ?>> steps) {
        Input<Long, Sale> sales = new Input<>(List.of("in"), UNREAD, Long.class, Sale.class);
        JobPlan plan = Plans.define((all, args) -> steps.apply(all.read(sales)).write(Text.table("out")), List.of());
        FileSlice file = new FileSlice("file:/in", "", 0, megabytes << 20, megabytes << 20, List.of());
        JobSizes sizes = SizeEstimates.of(
                new StatefulSteps(plan),
                List.of(List.of(new InputSplit(0, List.of(file)))),
                reducers,
                0,
                0,
                List.of(),
                EarlyDrops.NONE);
        List<Stage> stages = PhysicalPlanner.plan(
                        plan, new FewerTasks(plan, new Layouts(plan, List.of()), reducers).partitions(sizes))
                .stages();
        return stages.get(stages.size() - 1).tasks();
    }

    @Test
    void oneTaskSortsASmallResultOfAFold() {
        Function<Dataset<Long, Sale>, Dataset<?, ?>> counts =
                sales -> sales.groupBy(Sale::shop).count().sortedBy(count -> count);
        assertEquals(1, tasksOfSort(500, new ReducerCount(0, 2), counts));
        assertEquals(2, tasksOfSort(1000, new ReducerCount(0, 2, 400 << 20), counts));
        assertEquals(16, tasksOfSort(500, new ReducerCount(0, 16), counts));
        assertEquals(3, tasksOfSort(500, new ReducerCount(3, 2), counts));
        assertEquals(2, tasksOfSort(50, new ReducerCount(0, 2), sales -> sales.sortedBy(Sale::shop)));
    }
}
