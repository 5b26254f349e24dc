package io.rondo.engine.planned.job;

import io.rondo.api.io.FileSlice;
import io.rondo.engine.planned.stage.JobSizes;
import io.rondo.engine.planned.stage.Layouts;
import io.rondo.engine.planned.stage.ObjectStep;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Gives a large job in this process fewer, longer tasks. A task that reads a few columns of a split is
 * over so soon that starting it would be a good part of its time, and more tasks than slots gain nothing here. Tasks that
 * write an output stay as they are, since each leaves a file, except those that sort a small result.
 */
record FewerTasks(JobPlan plan, Layouts layouts, ReducerCount reducers) {
    /** A task does the work of this many at most. */
    private static final int MERGED = 4;

    /** Splits of many small files take long enough. */
    private static final int MAX_SLICES = 16;

    /** The estimated bytes of a small result, for one slot. With more slots, a wrong estimate costs more. */
    private static final long SMALL_RESULT = 128 << 20;

    /** Merges neighbouring splits of the inputs that are read as columns, unless their splits are fixed. */
    List<List<InputSplit>> splits(List<List<InputSplit>> byInput, IntPredicate isFixed) {
        List<List<InputSplit>> merged = new ArrayList<>(byInput);
        for (Step step : plan.steps()) {
            if (step.action() instanceof Action.Read read
                    && !isFixed.test(read.input())
                    && !layouts.reachesOutput(step)
                    && readsColumns(step)) {
                List<InputSplit> splits = byInput.get(read.input());
                if (splits.stream()
                        .allMatch(split ->
                                !split.slices().isEmpty() && split.slices().size() <= MAX_SLICES)) {
                    merged.set(read.input(), merge(read.input(), splits, fewer(splits.size(), 2 * reducers.slots())));
                }
            }
        }
        return merged;
    }

    /** Merges all splits of the inputs that one task must read, in any job. */
    static void readAlone(JobPlan plan, List<ObjectStep> objectSteps, List<List<InputSplit>> byInput) {
        for (ObjectStep found : objectSteps) {
            if (found.alone()
                    && plan.steps().get(found.step()).action() instanceof Action.Read read
                    && byInput.get(read.input()).size() > 1) {
                List<InputSplit> splits = byInput.get(read.input());
                List<InputSplit> one = merge(read.input(), splits, 1);
                if (splits.get(0).ofSource().isEmpty() && one.get(0).slices().size() <= InputSplitter.MAX_SLICES) {
                    byInput.set(read.input(), one);
                } else if (found.needsFiles()) {
                    found.refuseLostFiles();
                }
            }
        }
    }

    private boolean readsColumns(Step read) {
        return layouts.after(read).filter(layout -> layout.values().isRecord()).isPresent();
    }

    private static List<InputSplit> merge(int input, List<InputSplit> splits, int tasks) {
        List<InputSplit> merged = new ArrayList<>();
        for (int from = 0; from < splits.size(); ) {
            int to = from + (splits.size() - from - 1) / (tasks - merged.size()) + 1;
            List<FileSlice> slices = new ArrayList<>();
            splits.subList(from, to).forEach(split -> slices.addAll(split.slices()));
            merged.add(new InputSplit(input, slices));
            from = to;
        }
        return merged;
    }

    /** Lowers the number of partitions of shuffles that are not sorted or are small, unless the submitter has set it. */
    JobSizes partitions(JobSizes sizes) {
        List<JobSizes.StepSize> steps = new ArrayList<>(sizes.steps());
        for (Step step : plan.steps()) {
            JobSizes.StepSize size = steps.get(step.id());
            if (reducers.given() == 0 && layouts.isUnsorted(step) && !layouts.reachesOutput(step)) {
                steps.set(
                        step.id(),
                        new JobSizes.StepSize(
                                size.bytes(), fewer(size.partitions(), reducers.slots()), size.boundaries()));
            } else if (reducers.given() == 0
                    && sortsFolded(plan, step)
                    && size.bytes() < SMALL_RESULT / reducers.slots()) {
                steps.set(step.id(), new JobSizes.StepSize(size.bytes(), 1, size.boundaries()));
            }
        }
        return sizes.with(steps);
    }

    /**
     * Whether a step sorts a result that is small even for one slot. Before a step with state, such as a mapper that
     * numbers the rows, it has one task on every machine and cluster.
     */
    static boolean sortsSmallResult(JobPlan plan, Step step, long bytes) {
        return bytes < SMALL_RESULT && sortsFolded(plan, step);
    }

    /** Several tasks for such a sort need two more stages: one chooses key ranges, and one sends the records again. */
    private static boolean sortsFolded(JobPlan plan, Step step) {
        return step.action() instanceof Action.Gather sort
                && sort.format().totalOrder()
                && plan.leadingTo(step.id()).stream()
                        .anyMatch(id -> id != step.id() && plan.steps().get(id).folds());
    }

    /** A multiple of the slots, so that all are busy to the end. */
    private int fewer(int tasks, int least) {
        int rounds = (tasks - 1) / (MERGED * reducers.slots()) + 1;
        return Math.min(tasks, Math.max(least, rounds * reducers.slots()));
    }
}
