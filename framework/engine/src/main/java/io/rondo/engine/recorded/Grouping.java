package io.rondo.engine.recorded;

import io.rondo.api.Combiner;
import io.rondo.api.Function2;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Partitioner;
import io.rondo.api.codec.NoCodecException;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import java.util.List;
import java.util.Optional;

/**
 * A program's choices for bringing equal keys together. Null, false, 0 and an empty list mean that nothing was chosen.
 * Each method returns a copy with one more choice, and refuses one that repeats or contradicts an earlier one.
 */
record Grouping(
        Combiner<Object> combiner,
        Partitioner<Object> partitioner,
        boolean totalOrder,
        int reducers,
        List<String> components,
        GroupOrder order,
        Function2<Object, Object, Boolean> split) {
    static final Grouping NONE = new Grouping(null, null, false, 0, List.of(), null, null);

    private static final String ONE_FOLD =
            "fold and combine both say how two values of a key become one: give one of them.";
    private static final String ONE_PARTITIONING =
            "partitionBy and sorted both say which reducer a key goes to: give one of them.";

    Grouping {
        if (order != null && combiner != null) {
            throw new IllegalPlan("combine leaves one value for each key, so sortedBy has nothing to sort."
                    + " Leave out one of the two.");
        }
        if (order != null && !components.isEmpty()) {
            throw new IllegalPlan(
                    "groupBy(" + components + ") sorts each group by the key's other components, and sortedBy"
                            + " by something else. Leave out one of the two.");
        }
    }

    Grouping combine(Combiner<Object> fold, String step) {
        Refusals.requireArgument(fold, step);
        Refusals.refuseRepeated(combiner != null, step, ONE_FOLD);
        return new Grouping(fold, partitioner, totalOrder, reducers, components, order, split);
    }

    Grouping partitionBy(Partitioner<Object> chooser) {
        Refusals.requireArgument(chooser, "partitionBy");
        Refusals.refuseRepeated(placesKeys(), "partitionBy", ONE_PARTITIONING);
        return new Grouping(combiner, chooser, false, reducers, components, order, split);
    }

    Grouping sorted() {
        Refusals.refuseRepeated(placesKeys(), "sorted", ONE_PARTITIONING);
        if (split != null) {
            throw new IllegalPlan(
                    "sorted leaves single records, so splitWhen would do nothing. Put sorted before the groups:"
                            + " sorted().byKey().sortedBy(…).splitWhen(…).");
        }
        return new Grouping(combiner, null, true, reducers, components, order, split);
    }

    Grouping reducers(int count) {
        if (count < 1) {
            throw new IllegalPlan("reducers(" + count + "): there must be at least 1.");
        }
        Refusals.refuseRepeated(reducers > 0, "reducers", "Leave out one of " + reducers + " and " + count + ".");
        return new Grouping(combiner, partitioner, totalOrder, count, components, order, split);
    }

    Grouping groupBy(List<String> names) {
        Refusals.refuseRepeated(!components.isEmpty(), "groupBy", "Name all components in one call.");
        return new Grouping(combiner, partitioner, totalOrder, reducers, names, order, split);
    }

    Grouping sortedBy(GroupOrder sort) {
        Refusals.refuseRepeated(order != null, "sortedBy", "Give orderBy all fields of the order.");
        return new Grouping(combiner, partitioner, totalOrder, reducers, components, sort, split);
    }

    Grouping splitWhen(Function2<Object, Object, Boolean> between) {
        Refusals.requireArgument(between, "splitWhen");
        Refusals.refuseRepeated(split != null, "splitWhen", "Put both tests into one.");
        if (!sortsGroups()) {
            throw new IllegalPlan(
                    "splitWhen compares neighbouring values, and these have no order. Put sortedBy before it.");
        }
        return new Grouping(combiner, partitioner, totalOrder, reducers, components, order, between);
    }

    Grouping withoutCombiner() {
        return new Grouping(null, partitioner, totalOrder, reducers, components, order, split);
    }

    Grouping ofWholeKeys() {
        return new Grouping(combiner, partitioner, totalOrder, reducers, List.of(), order, split);
    }

    private boolean placesKeys() {
        return partitioner != null || totalOrder;
    }

    /** Whether the values of a group come in a chosen order. */
    boolean sortsGroups() {
        return order != null || !components.isEmpty();
    }

    /** Whether nothing was chosen, except perhaps the number of reducers. */
    boolean isPlain() {
        return combiner == null && !placesKeys() && !sortsGroups();
    }

    /**
     * Merges these choices with those of the next shuffle, so that one shuffle does the work of both. Returns empty if
     * they conflict. This grouping must not sort its groups.
     */
    Optional<Grouping> followedBy(Grouping next) {
        boolean conflict = combiner != null && (next.combiner != null || next.order != null)
                || placesKeys() && next.placesKeys()
                || partitioner != null && !next.components.isEmpty();
        return conflict
                ? Optional.empty()
                : Optional.of(new Grouping(
                        combiner != null ? combiner : next.combiner,
                        partitioner != null ? partitioner : next.partitioner,
                        totalOrder || next.totalOrder,
                        next.reducers > 0 ? next.reducers : reducers,
                        next.components,
                        next.order,
                        next.split));
    }

    ShuffleFormat format(DataType keyType, Codec<Object> values) {
        Codec<Object> keys = order != null
                ? Codecs.grouped(order.wholeKeys(keyType, totalOrder), List.of("key"))
                : totalOrder ? Codecs.sortedShuffleKey(keyType) : Codecs.shuffleKey(keyType);
        if (totalOrder && !keys.ordered()) {
            throw new IllegalPlan("sorted() needs keys with an order, and " + keyType
                    + " has none that Rondo knows. Use a standard type or a record of standard types as the key.");
        }
        return new ShuffleFormat(
                components.isEmpty() ? keys : byComponents(keyType, keys),
                values,
                Optional.ofNullable(combiner),
                Optional.ofNullable(
                        order == null || partitioner == null ? partitioner : GroupOrder.ofOwnKeys(partitioner)),
                totalOrder,
                reducers,
                Optional.empty(),
                Optional.empty());
    }

    /** A list among the other components needs an encoding with an order. All other keys keep their partitions. */
    private Codec<Object> byComponents(DataType keyType, Codec<Object> keys) {
        try {
            return Codecs.grouped(keys, components);
        } catch (NoCodecException refused) {
            return Codecs.grouped(Codecs.shuffleKeyWithOrderedLists(keyType).orElseThrow(() -> refused), components);
        }
    }

    /** The encoding in which groups have the order of a sort, if the format's has not and the type has an order. */
    Optional<Codec<Object>> keysInOrder(DataType keyType, ShuffleFormat format) {
        if (format.keys().ordered()) {
            return Optional.empty();
        } else if (order != null) {
            return Codecs.withOrderedLists(order.composite(keyType)).map(keys -> Codecs.grouped(keys, List.of("key")));
        }
        return Codecs.shuffleKeyWithOrderedLists(keyType)
                .map(keys -> components.isEmpty() ? keys : Codecs.grouped(keys, components));
    }
}
