package io.rondo.engine.planned.stage;

import io.rondo.engine.recorded.graph.ShuffleFormat;
import io.rondo.engine.recorded.graph.Step;
import java.util.ArrayList;
import java.util.List;

/**
 * What the client found out or chose for a job. It is stored with the job, so that each attempt on any worker cuts the
 * same stages and writes the same bytes.
 *
 * @param splits the number of splits of each input
 * @param steps by the steps' ids
 * @param broadcastLimit the largest side of a join that is sent to every task, in bytes of its table
 * @param foldBuffer the bytes of keys that a task folds in memory before it spills; it decides which values meet first
 * @param mergeWidth the number of spills or segments that are folded at once, for the same reason
 * @param batches false only in a small job of an older client, which has cut its stages for sorted shuffles only
 * @param keyFilters whether one shuffled side of a join may be filtered by the keys of the other; older clients cut
 *     their stages without that
 * @param objectSteps those that must not work on batches
 * @param fewerSorts false in the job of an older client, which knows none of these: tops, mutable states and all that
 *     only an output of rows follows take hashed shuffles; those have compact columns; and joins may share one
 */
public record JobSizes(
        List<Integer> splits,
        List<StepSize> steps,
        long broadcastLimit,
        int foldBuffer,
        int mergeWidth,
        boolean batches,
        boolean keyFilters,
        List<ObjectStep> objectSteps,
        boolean fewerSorts) {
    /** Each process reads a side to filter by its keys, so it may be only this many times the limit for broadcasts. */
    private static final int FILTERING_SIDE = 4;

    /**
     * @param bytes a rough estimate of what the step leaves
     * @param partitions of a shuffle at this step, unless the program gives their number
     * @param boundaries the key ranges of its total order; empty if a planning task must find them
     */
    public record StepSize(long bytes, int partitions, List<byte[]> boundaries) {}

    /** The same sizes, with key ranges for a step. */
    public JobSizes with(int step, List<byte[]> boundaries) {
        List<StepSize> changed = new ArrayList<>(steps);
        changed.set(step, new StepSize(steps.get(step).bytes, steps.get(step).partitions, boundaries));
        return with(changed);
    }

    public JobSizes with(List<StepSize> others) {
        return new JobSizes(
                splits, others, broadcastLimit, foldBuffer, mergeWidth, batches, keyFilters, objectSteps, fewerSorts);
    }

    /** Whether all records of a step must go through one task, and it has no shuffle of its own to get them there. */
    boolean isAlone(Step step) {
        return !step.action().movesRecords() && ObjectStep.isAlone(step.id(), objectSteps);
    }

    /** Whether the keys of a side of this many bytes may filter the other side. */
    public boolean mayFilter(long bytes) {
        return keyFilters && broadcastLimit > 0 && bytes / FILTERING_SIDE <= broadcastLimit;
    }

    /** The number of partitions of a step's shuffle. */
    public int partitions(int step, ShuffleFormat format) {
        return format.partitions() > 0 && !ObjectStep.isAlone(step, objectSteps)
                ? format.partitions()
                : steps.get(step).partitions;
    }
}
