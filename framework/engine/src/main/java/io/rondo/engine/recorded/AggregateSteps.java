package io.rondo.engine.recorded;

import io.rondo.api.Aggregate;
import io.rondo.api.Aggregated;
import io.rondo.api.Aggregates;
import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.Function2;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Mapper;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.NullFirstCodec;
import io.rondo.engine.data.codec.Pair;
import io.rondo.engine.data.codec.ResultTypes;
import io.rondo.engine.recorded.aggregate.Columnar;
import io.rondo.engine.recorded.aggregate.Extractions;
import io.rondo.engine.recorded.aggregate.NamedResults;
import io.rondo.engine.recorded.aggregate.Statistics;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Action.Code;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import io.rondo.engine.recorded.graph.StepTypes;
import java.io.Serializable;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Records the steps of some aggregates, of each group or of all records.
 *
 * @param result makes a group's result of its key and the results of the aggregates; empty if it is that of the only
 *     aggregate
 * @param byName the user's function of a key and the named results, if {@code result} calls one
 * @param type of a group's result
 */
record AggregateSteps(
        List<Aggregate<?, ?>> aggregates,
        Optional<Function2<Object, Object[], Object>> result,
        Optional<Serializable> byName,
        Supplier<DataType> type) {
    private static final String VERB = "aggregate";
    private static final DataType VOID = DataType.of(Void.class);

    static AggregateSteps of(Aggregate<?, ?> aggregate) {
        return new AggregateSteps(
                checked(Collections.singletonList(aggregate)),
                Optional.empty(),
                Optional.empty(),
                () -> Statistics.typeOf(aggregate));
    }

    /** @param function the user's function, which {@code result} calls */
    static AggregateSteps byPosition(
            List<? extends Aggregate<?, ?>> aggregates,
            Serializable function,
            Function2<Object, Object[], Object> result) {
        Refusals.requireArgument(function, VERB);
        return new AggregateSteps(
                checked(aggregates), Optional.of(result), Optional.empty(), () -> ResultTypes.of(function, VERB));
    }

    /** @param function the user's function, which {@code result} calls */
    static AggregateSteps byName(
            List<? extends Aggregate<?, ?>> aggregates,
            Serializable function,
            Function2<Object, Aggregated, Object> result) {
        List<Aggregate<?, ?>> names = checked(aggregates);
        AggregateSteps steps =
                byPosition(names, function, (key, all) -> result.apply(key, new NamedResults(names, all.clone())));
        return new AggregateSteps(
                names, steps.result, Optional.of(function).filter(Function2.class::isInstance), steps.type);
    }

    private static List<Aggregate<?, ?>> checked(List<? extends Aggregate<?, ?>> aggregates) {
        Refusals.requireArgument(aggregates, VERB);
        if (aggregates.isEmpty()) {
            throw new IllegalPlan("aggregate is given an empty list. Put at least one aggregate into it.");
        }
        for (Aggregate<?, ?> aggregate : aggregates) {
            Refusals.requireArgument(aggregate == null ? null : aggregate.of(), VERB);
        }
        return List.copyOf(aggregates);
    }

    /** The user's objects that the steps call. */
    private Object functions() {
        return new Object[] {aggregates, result.orElse(null)};
    }

    private Statistics statistics(Flow input) {
        return new Statistics(
                aggregates,
                result.map(own -> byName.isEmpty() ? own : new Columnar.ByName(byName.get(), own)),
                input.plan().spills());
    }

    Flow ofEach(GroupSteps groups) {
        if (onlyCountsDistinct() && groups.needsOwnShuffle()) {
            Flow distinct = distinctPairs(extracted(groups.input()));
            return counting().ofEach(new GroupSteps(distinct, null, groups.grouping()));
        }
        StepTypes types = groups.input().types().withValues(type);
        return groups.aggregate(VERB, statistics(groups.input()).aggregation(), types, functions());
    }

    /** All records are one group of the only reducer, which thus knows if there were none. */
    Flow ofAll(Flow input) {
        Flow keyless = input.mapKeys(
                VERB,
                new StepTypes(() -> VOID, input.types().values(), false),
                new Form.KeyBy(value -> null),
                (key, value, out) -> out.emit(null, value));
        Statistics statistics = statistics(input);
        return ofEach(new GroupSteps(keyless, null, Grouping.NONE.reducers(1)))
                .then(
                        VERB,
                        new Action.Each(() -> new OnlyResult(statistics), Code.CHANGES_KEYS),
                        new StepTypes(() -> VOID, type, false),
                        functions());
    }

    /**
     * Whether a first shuffle can remove the repeated values and a second one count the rest. Then all tasks share the
     * values of a large group.
     */
    private boolean onlyCountsDistinct() {
        return aggregates.size() == 1
                && Extractions.unfiltered(aggregates.get(0)).kind() == Aggregate.Kind.COUNT_DISTINCT;
    }

    /** These steps with a count of the values that are not null in place of the only aggregate. */
    private AggregateSteps counting() {
        return new AggregateSteps(List.of(Aggregates.count(value -> value)), result, byName, type);
    }

    /** Replaces each value by what the only aggregate extracts from it. */
    private Flow extracted(Flow input) {
        Aggregate<?, ?> only = aggregates.get(0);
        Function1<Object, Object> of = Extractions.of(only);
        DataType values = ResultTypes.of(Extractions.unfiltered(only).of(), "countDistinct");
        return input.mapValues(
                VERB,
                input.types().withValues(() -> values),
                of,
                new Form.MapValue(of),
                (key, value, out) -> out.emit(key, of.apply(value)));
    }

    /** Each pair of a key and a value once. Nulls stay, so that no group is lost. */
    private static Flow distinctPairs(Flow flow) {
        flow.refusePositions(VERB);
        ShuffleFormat format = ShuffleFormat.folded(
                Pair.codec(Codecs.key(flow.keyType()), new NullFirstCodec<>(Codecs.key(flow.valueType()))),
                Codecs.value(DataType.of(Long.class)),
                (left, right) -> left,
                0);
        return flow.mapKeys(
                        VERB,
                        Flow.INTERNAL,
                        new Form.PairAsKey(),
                        (key, value, out) -> out.emit(new Pair(key, value), 0L))
                .gather(VERB, format, Flow.INTERNAL)
                .mapKeys(VERB, flow.types(), new Form.KeyAsPair(), (pair, zero, out) -> Pair.unpack(null, pair, out));
    }

    /** Passes on the result of the only group, or else gives the result of no values. */
    private static final class OnlyResult implements Mapper<Object, Object, Object, Object> {
        private final Statistics statistics;
        private boolean found;

        OnlyResult(Statistics statistics) {
            this.statistics = statistics;
        }

        @Override
        public void map(Object key, Object value, Emitter<Object, Object> out) {
            found = true;
            out.emit(null, value);
        }

        @Override
        public void cleanup(Emitter<Object, Object> out) throws Exception {
            if (!found) {
                out.emit(null, statistics.ofNothing());
            }
        }
    }
}
