package io.rondo.engine.planned.job;

import io.rondo.engine.planned.physical.Buffers;
import io.rondo.engine.planned.stage.JobSizes;
import io.rondo.engine.planned.stage.ObjectStep;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.JoinType;
import io.rondo.engine.recorded.graph.Step;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Estimates the sizes of a job's steps from those of its inputs. A shuffle gets partitions for all the input that leads
 * to it, since too many cost less than too few. The estimates of bytes only decide which side of a join is measured.
 */
public final class SizeEstimates {
    /** Even small workers have five times this much for each task. */
    private static final long DEFAULT_FOLD_BUFFER = 2 << 20;

    private static final long MAX_FOLD_BUFFER = 256 << 20;
    /** Tasks in this process take a thirtieth of their share of the heap for a fold's keys. */
    private static final int HEAP_DIVISOR = 30;

    /** This many open segments take 16 MiB, which small workers have too. */
    private static final int MERGE_WIDTH = 64;

    private static final double LEFT_BY_FILTER = 0.2;
    private static final double LEFT_BY_FOLD = 0.1;

    private SizeEstimates() {}

    /**
     * The sizes of a job, without key ranges.
     *
     * @param splits of each input
     */
    public static JobSizes of(
            JobPlan plan,
            List<List<InputSplit>> splits,
            ReducerCount reducers,
            long broadcastLimit,
            long foldBuffer,
            List<ObjectStep> objectSteps) {
        long[] inputBytes = splits.stream().mapToLong(ReducerCount::bytes).toArray();

        List<BitSet> inputs = new ArrayList<>();
        List<Estimate> estimates = new ArrayList<>();
        List<JobSizes.StepSize> steps = new ArrayList<>();
        for (Step step : plan.steps()) {
            BitSet above = new BitSet();

            if (step.action() instanceof Action.Read read) {
                above.set(read.input());
                estimates.add(new Estimate((double) inputBytes[read.input()], 1));
            } else {
                estimates.add(estimate(step, estimates));
            }
            for (int input : step.inputs()) {
                above.or(inputs.get(input));
            }
            inputs.add(above);
            boolean alone = ObjectStep.isAlone(step.id(), objectSteps);
            int partitions = alone
                    ? 1
                    : reducers.orFor(
                            above.stream().mapToLong(input -> inputBytes[input]).sum());
            steps.add(new JobSizes.StepSize((long) estimates.get(step.id()).bytes, partitions, List.of()));
        }
        return new JobSizes(
                splits.stream().map(List::size).toList(),
                steps,
                new Buffers(
                        broadcastLimit,
                        (int) (foldBuffer == 0 ? DEFAULT_FOLD_BUFFER : Math.min(MAX_FOLD_BUFFER, foldBuffer)),
                        MERGE_WIDTH),
                objectSteps);
    }

    /** The fold buffer of tasks that run in this process. */
    static long localFoldBuffer(int slots) {
        return Math.max(DEFAULT_FOLD_BUFFER, Runtime.getRuntime().maxMemory() / slots / HEAP_DIVISOR);
    }

    /**
     * What a step is assumed to leave.
     *
     * @param share of the keys that its largest input has
     */
    private record Estimate(double bytes, double share) {
        Estimate times(double factor) {
            return new Estimate(bytes * factor, share * factor);
        }
    }

    /** The smaller side of a join is taken for a table of the larger one's keys, which filters it as it was filtered. */
    private static Estimate estimate(Step step, List<Estimate> earlier) {
        List<Estimate> inputs = step.inputs().stream().map(earlier::get).toList();
        Estimate first = inputs.get(0);
        if (step.action() instanceof Action.Join join && join.type() == JoinType.SEMI) {
            return first.times(inputs.get(1).share);
        } else if (step.action() instanceof Action.Join join && join.type() == JoinType.ANTI) {
            return first;
        } else if (step.action() instanceof Action.Join join && join.type() == JoinType.INNER) {
            Estimate second = inputs.get(1);
            return new Estimate(first.bytes * second.share + second.bytes * first.share, first.share * second.share);
        } else if (step.action() instanceof Action.Gather gather
                && gather.format().fold().isPresent()) {
            return new Estimate(first.bytes * LEFT_BY_FOLD, first.share);
        }
        Estimate all = new Estimate(inputs.stream().mapToDouble(Estimate::bytes).sum(), first.share);
        return step.form() instanceof Form.Filter ? all.times(LEFT_BY_FILTER) : all;
    }
}
