package io.rondo.engine.recorded;

import io.rondo.api.Combiner;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.Mapper;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.IgnoredCode;
import io.rondo.engine.recorded.Flow.Keys;
import io.rondo.engine.recorded.aggregate.AdjacentAggregation;
import io.rondo.engine.recorded.aggregate.Aggregation;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Action.Code;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import io.rondo.engine.recorded.graph.StepTypes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Records the steps for what becomes of groups. It folds before the shuffle where the order of values does not matter,
 * and leaves a shuffle out where an earlier one has brought the keys together.
 *
 * @param last the shuffle that the input comes straight from; null if there is none
 */
record GroupSteps(Flow input, LastShuffle last, Grouping grouping) {
    private static final String ORDERS_LISTS = "rondo.orders-lists";

    GroupSteps with(Grouping choices) {
        return new GroupSteps(input, last, choices);
    }

    GroupSteps calling(String verb, String subject) {
        return new GroupSteps(input.calling(verb, subject), last, grouping);
    }

    /** The same groups, from the input of the last shuffle if one shuffle can do the work of both. */
    private GroupSteps merged() {
        if (last instanceof LastShuffle.ByKey earlier) {
            Optional<Grouping> both = earlier.grouping().followedBy(grouping);
            if (both.isPresent()) {
                return new GroupSteps(earlier.input().replacing(input), null, both.get());
            }
        }
        return new GroupSteps(input, null, grouping);
    }

    /** The same groups, of records that a reducer has combined in the tasks before the shuffle. */
    GroupSteps combinedBy(Supplier<Reducer<Object, Object, Object, Object>> reducer, String name, Object given) {
        input.refusePositions("combine");
        // The fold of an earlier shuffle must see the records before the reducer does.
        boolean folded =
                last instanceof LastShuffle.ByKey earlier && earlier.grouping().combiner() != null;
        GroupSteps groups = folded ? this : merged();
        boolean leftOut = input.plan().leavesOutCombiners();
        Action each = new Action.Each(new Combining(reducer, input.keyType(), input.valueType(), leftOut), Code.USER);
        return new GroupSteps(
                groups.input.calling("combine", name).then("combine", each, input.types(), given),
                null,
                groups.grouping);
    }

    /** Whether the input is already grouped as the program wants it. */
    private boolean isAlreadyGrouped() {
        return input.keys() != Keys.SCATTERED && grouping.isPlain() && grouping.reducers() == 0;
    }

    /** Whether the groups need a shuffle of their own, which may take their values in any order and form. */
    boolean needsOwnShuffle() {
        return !isAlreadyGrouped() && last == null && !grouping.sortsGroups() && grouping.combiner() == null;
    }

    private ShuffleFormat format() {
        DataType keys = input.keyType();
        DataType values = input.valueType();
        return ShuffleFormat.madeBy(() -> grouping.format(keys, Codecs.value(values)));
    }

    /** The format for a step that takes groups. The user's reducer gets their keys in the order of a sort. */
    private ShuffleFormat formatFor(Code code) {
        ShuffleFormat format = format();
        if (!grouping.totalOrder() && !grouping.components().isEmpty()) {
            IgnoredCode.inSortedGroups(input.keyType(), grouping.components().size());
        } else if (!grouping.totalOrder() && code == Code.USER) {
            IgnoredCode.inReducer(input.keyType());
        }
        return code != Code.USER
                ? format
                : grouping.keysInOrder(input.keyType(), format)
                        .filter(keys -> input.plan().isKnownToSubmitter(ORDERS_LISTS))
                        .map(format::receivedAs)
                        .orElse(format);
    }

    /** Whether the keys hold lists, which an earlier shuffle has left in another order than a sort's. */
    private boolean mustSortLists() {
        return Codecs.withOrderedLists(input.keyType()).isPresent()
                && input.plan().isKnownToSubmitter(ORDERS_LISTS);
    }

    <K, V> Dataset<K, V> records(String verb) {
        if (input.step().action() instanceof Action.Each each && each.mapper() instanceof Combining combining) {
            // What each task has combined must not show in the result.
            Object given = input.step().functions().get(0);
            return new RecordedDataset<>(
                    reduce(verb, combining.reducer(), Code.USER, input.types(), given),
                    grouping.totalOrder() ? new LastShuffle.OfGroups(input, grouping) : null);
        }
        if (isAlreadyGrouped()) {
            return new RecordedDataset<>(input, last);
        }
        if (last instanceof LastShuffle.ByOtherKey earlier && grouping.isPlain() && grouping.reducers() > 0) {
            return new RecordedDataset<>(earlier.withPartitions().apply(grouping.reducers()));
        }
        if (last == null && input.sorted() && grouping.isPlain() && grouping.reducers() == 1) {
            return new RecordedDataset<>(WholeDatasetSteps.inTurn(verb, input, Long.MAX_VALUE));
        }
        if (last != null) {
            return merged().records(verb);
        }
        if (grouping.order() != null) {
            Reducer<Object, Object, Object, Object> all =
                    (key, values, out) -> values.forEach(value -> out.emit(key, value));
            Flow ordered = reduce(
                            verb,
                            () -> all,
                            Code.KEEPS_KEYS,
                            input.types(),
                            null,
                            grouping.split() == null ? new Form.InOrder() : Form.OPAQUE)
                    .repeatingKeys();
            return new RecordedDataset<>(
                    ordered, grouping.totalOrder() ? new LastShuffle.OfGroups(input, grouping) : null);
        }
        // An engine may pass a group's records on under its first key, so only a reducer gets groups of several keys.
        Flow gathered = input.gather(verb, with(grouping.ofWholeKeys()).format(), input.types(), grouping)
                .with(grouping.combiner() == null ? Keys.ADJACENT : Keys.UNIQUE);
        return new RecordedDataset<>(
                gathered,
                grouping.sortsGroups()
                        ? new LastShuffle.OfGroups(input, grouping)
                        : new LastShuffle.ByKey(input, grouping));
    }

    <K, V> Dataset<K, V> fold(Combiner<Object> fold) {
        input.refusePositions("fold");
        Refusals.requireArgument(fold, "fold");
        return grouping.sortsGroups() || isAlreadyGrouped() && last == null
                ? new RecordedDataset<>(
                        aggregate("fold", Aggregation.fold(fold, input.valueType()), input.types(), fold))
                : with(grouping.combine(fold, "fold")).records("fold");
    }

    /**
     * Adds the steps of an aggregation. If it emits several records for a group, the caller must apply
     * {@link Flow#repeatingKeys} to the result.
     */
    Flow aggregate(String verb, Aggregation aggregation, StepTypes types, Object functions) {
        input.refusePositions(verb);
        if (isAlreadyGrouped()) {
            Codec<Object> keys = Codecs.shuffleKey(input.keyType());
            Action each = new Action.Each(() -> new AdjacentAggregation(aggregation, keys), Code.KEEPS_KEYS);
            return input.then(verb, each, types, functions).with(Keys.UNIQUE);
        }
        if (last != null) {
            return merged().aggregate(verb, aggregation, types, functions);
        }
        if (grouping.sortsGroups() || grouping.combiner() != null) {
            return reduce(verb, aggregation::reducer, Code.KEEPS_KEYS, types, functions, formOf(aggregation));
        }
        Function1<Object, Object> start = aggregation.start();
        ShuffleFormat format =
                grouping.combine(aggregation.merge(), verb).format(input.keyType(), aggregation.partials());
        return input.mapValues(
                        verb,
                        Flow.INTERNAL,
                        new Object[] {functions, grouping},
                        new Form.Start(aggregation),
                        (key, value, out) -> out.emit(key, start.apply(value)))
                .gather(verb, format, Flow.INTERNAL, grouping)
                .mapValues(verb, types, functions, new Form.Finish(), aggregation.finish())
                .with(Keys.UNIQUE);
    }

    /**
     * Adds the steps of a reducer. If it keeps keys and emits several records for a group, the caller must apply
     * {@link Flow#repeatingKeys} to the result.
     */
    Flow reduce(
            String verb,
            Supplier<Reducer<Object, Object, Object, Object>> reducer,
            Code code,
            StepTypes types,
            Object functions) {
        GroupSteps groups = input.plan().leavesOutCombiners() ? with(grouping.withoutCombiner()) : this;
        return groups.reduce(verb, reducer, code, types, functions, Form.OPAQUE);
    }

    private Form formOf(Aggregation aggregation) {
        if (aggregation.readers().isEmpty()) {
            return Form.OPAQUE;
        }
        List<Form.Reader> readers =
                new ArrayList<>(Form.readersOf(aggregation.readers().get()));
        readers.addAll(Form.readersOf(Optional.ofNullable(grouping.split())));
        return new Form.ReadsGroups(readers);
    }

    private Flow reduce(
            String verb,
            Supplier<Reducer<Object, Object, Object, Object>> reducer,
            Code code,
            StepTypes types,
            Object functions,
            Form form) {
        Keys keys = code != Code.KEEPS_KEYS ? Keys.SCATTERED : grouping.split() == null ? Keys.UNIQUE : Keys.ADJACENT;
        if (isAlreadyGrouped() && input.keys() == Keys.UNIQUE && !(code == Code.USER && mustSortLists())) {
            if (code == Code.USER) {
                IgnoredCode.inReducer(input.keyType());
            }
            return input.then(
                            verb, new Action.Each(() -> new SingleValueReducer(reducer.get()), code), types, functions)
                    .with(keys);
        }
        if (last != null) {
            return merged().reduce(verb, reducer, code, types, functions, form);
        }

        Supplier<Reducer<Object, Object, Object, Object>> adapted = grouping.order() == null && grouping.split() == null
                ? reducer
                : () -> new SortedGroupReducer(reducer.get(), grouping, input.valueType());
        return underSortKeys()
                .then(
                        verb,
                        new Action.Gather(formatFor(code), Optional.of(adapted), code, form),
                        types,
                        functions,
                        grouping)
                .with(keys);
    }

    /** Adds the steps of windows. */
    Flow windows(String verb, Form.Windows form, StepTypes types, Object functions) {
        if (last != null) {
            return merged().windows(verb, form, types, functions);
        }
        return underSortKeys()
                .then(
                        verb,
                        new Action.Gather(formatFor(Code.KEEPS_KEYS), Optional.empty(), Code.KEEPS_KEYS, form),
                        types,
                        functions,
                        grouping)
                .with(Keys.ADJACENT);
    }

    private Flow underSortKeys() {
        GroupOrder order = grouping.order();
        return order == null
                ? input
                : input.mapKeys(
                        "sortedBy",
                        Flow.INTERNAL,
                        grouping,
                        order.form(),
                        (key, value, out) -> out.emit(order.compose(key, value), value));
    }

    /** Runs a reducer without a shuffle, where each key is known to have one value. */
    private record SingleValueReducer(Reducer<Object, Object, Object, Object> reducer)
            implements Mapper<Object, Object, Object, Object> {
        @Override
        public void setup(TaskContext context) throws Exception {
            reducer.setup(context);
        }

        @Override
        public void map(Object key, Object value, Emitter<Object, Object> out) throws Exception {
            reducer.reduce(key, Collections.singletonList(value), out);
        }

        @Override
        public void cleanup(Emitter<Object, Object> out) throws Exception {
            reducer.cleanup(out);
        }
    }
}
