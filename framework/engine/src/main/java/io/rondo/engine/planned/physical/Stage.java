package io.rondo.engine.planned.physical;

import java.util.List;
import java.util.Optional;

/**
 * Tasks of one kind: what runs between two shuffles. Stages name each other by their index.
 *
 * @param index its place among the job's stages; each comes after those that it reads or awaits
 * @param heads the node with which its tasks begin; in a map stage, one for each input, in the order of their
 *     splits
 * @param steps the names of its steps, for display
 * @param reads the stages that send a shuffle of which each task takes a partition
 * @param awaits the planning stages whose choice its tasks need, and the stages whose records they need as a table
 * @param sends the shuffles whose partitions a task's map output has, in this order
 * @param outputs the plan's outputs that its tasks may write to
 * @param planner the first node of the planning stage that may skip it, or {@link PlanNode#NONE}
 * @param divider that of the one which gives its tasks their {@link Shares}; empty if each has its own partition
 */
public record Stage(
        int index,
        Kind kind,
        List<Integer> heads,
        String steps,
        int tasks,
        List<Integer> reads,
        List<Integer> awaits,
        List<Shuffle> sends,
        List<Integer> outputs,
        int planner,
        Optional<Integer> divider) {
    /** Where its tasks' records come from. */
    public enum Kind {
        /** From a split of an input. */
        MAP,
        /** From a partition of a shuffle. */
        REDUCE,
        /** From a shuffle of samples or sizes. There is one task, which makes a choice. */
        PLAN
    }

    /** Whether the commit waits for a manifest of each task: they write, or end in a check. */
    public boolean hasManifests() {
        return !outputs.isEmpty() || (kind != Kind.PLAN && sends.isEmpty());
    }

    /** Where the partitions of a shuffle begin among the segments of a task's map output; -1 if it is not sent here. */
    public int firstSegment(Shuffle shuffle) {
        int first = 0;
        for (Shuffle sent : sends) {
            if (sent.id() == shuffle.id()) {
                return first;
            }
            first += sent.partitions();
        }
        return -1;
    }
}
