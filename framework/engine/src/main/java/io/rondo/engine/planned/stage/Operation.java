package io.rondo.engine.planned.stage;

import io.rondo.api.Reducer;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import java.util.Optional;
import java.util.function.Supplier;

/** What an operator does with each record. */
public sealed interface Operation {
    /** Whether it neither changes nor keeps the objects of a record. */
    default boolean onlyEncodes() {
        return this instanceof Send
                || this instanceof Write
                || this instanceof Pack
                || this instanceof Measure
                || this instanceof Sample;
    }

    /** Begins a task: reads a split of one of the plan's inputs. */
    record Read(int input) implements Operation {}

    /** Begins a task: takes a partition of a shuffle, and gives its groups to the reducer if there is one. */
    record Receive(
            Shuffle shuffle, Optional<Supplier<Reducer<Object, Object, Object, Object>>> reducer, Action.Code code)
            implements Operation {}

    /** Runs a mapper of the plan. */
    record Each(Action.Each each) implements Operation {}

    /** Passes records on. */
    record Union() implements Operation {}

    /** Passes records on if a planning stage has chosen to broadcast, or has not, and drops them otherwise. */
    record When(int planner, boolean broadcast) implements Operation {}

    /** Joins each record, as the left side, with a table of the whole right side. */
    record HashJoin(Action.Join join, Shuffle right) implements Operation {}

    /**
     * Joins records that come in the order of their keys, as the left side, with the task's partition of the right
     * side.
     */
    record MergeJoin(Action.Join join, Shuffle right) implements Operation {}

    /** Joins the task's partitions of two shuffles that are in chunks, one bucket after the other. */
    record BucketJoin(Action.Join join, Shuffle right, Optional<Filter> filter) implements Operation {
        /** The keys of one side, which filter the other before it is sent, unless a planning stage finds them too many. */
        public record Filter(Shuffle side, int planner) {}
    }

    /** Makes each record a pair, for a shuffle that holds the records until a later stage, in their order. */
    record Pack(int partitions) implements Operation {}

    /** Restores the records that {@link Pack} made. */
    record Unpack() implements Operation {}

    /** Emits the size that the task's records would have in a table, for {@link ChooseJoin}. */
    record Measure(Shuffle table) implements Operation {}

    /** Emits a sample of the task's keys, for {@link ChooseRanges}. */
    record Sample(ShuffleFormat format, int partitions) implements Operation {}

    /** Ends a planning task: chooses a {@link JoinStrategy}. */
    record ChooseJoin() implements Operation {}

    /** Ends a planning task: chooses the key ranges of a total order. */
    record ChooseRanges(int partitions) implements Operation {}

    /** Adds records to the task's map output. */
    record Send(Shuffle shuffle) implements Operation {}

    /** Writes records to one of the plan's outputs. */
    record Write(int output) implements Operation {}
}
