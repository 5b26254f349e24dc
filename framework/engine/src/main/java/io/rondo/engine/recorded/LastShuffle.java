package io.rondo.engine.recorded;

import java.util.function.IntFunction;

/**
 * The shuffle that a dataset comes straight from. Choices that follow, as in {@code fold(…).sorted().reducers(3)},
 * record this shuffle again with all choices. The earlier one is left out if nothing else takes its records.
 */
sealed interface LastShuffle {
    /** A shuffle by the records' own keys. */
    record ByKey(Flow input, Grouping grouping) implements LastShuffle {}

    /**
     * A total order of sorted groups, as in {@code groupBy(…).sorted()}. These groups hold for the choices that follow.
     */
    record OfGroups(Flow input, Grouping grouping) implements LastShuffle {}

    /**
     * A shuffle of {@link WholeDatasetSteps}, of which only the number of partitions can be chosen.
     *
     * @param sort null unless it is one
     * @param undone null unless it is a {@code distinct} right after this sort
     */
    record ByOtherKey(IntFunction<Flow> withPartitions, Sort sort, Sort undone) implements LastShuffle {}

    /** A sort by a function. A step that needs only its first records, or no ties, does the sorting itself. */
    record Sort(String verb, Flow input, RecordOrder order) {}
}
