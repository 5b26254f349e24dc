package io.rondo.plan;

import io.rondo.api.Aggregate;
import io.rondo.api.Aggregated;
import io.rondo.api.Emitter;
import io.rondo.api.Function2;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Mapper;
import io.rondo.plan.aggregate.NamedResults;
import io.rondo.plan.aggregate.Statistics;
import io.rondo.plan.codec.DataType;
import io.rondo.plan.codec.ResultTypes;
import io.rondo.plan.graph.Action;
import io.rondo.plan.graph.Action.Code;
import io.rondo.plan.graph.Form;
import io.rondo.plan.graph.StepTypes;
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
 * @param type of a group's result
 */
record AggregateSteps(
        List<Aggregate<?, ?>> aggregates,
        Optional<Function2<Object, Object[], Object>> result,
        Supplier<DataType> type) {
    private static final String VERB = "aggregate";
    private static final DataType INTEGER = DataType.of(Integer.class);
    private static final DataType VOID = DataType.of(Void.class);

    static AggregateSteps of(Aggregate<?, ?> aggregate) {
        return new AggregateSteps(
                checked(Collections.singletonList(aggregate)), Optional.empty(), () -> Statistics.typeOf(aggregate));
    }

    /** @param function the user's function, which {@code result} calls */
    static AggregateSteps byPosition(
            List<? extends Aggregate<?, ?>> aggregates,
            Serializable function,
            Function2<Object, Object[], Object> result) {
        Refusals.requireArgument(function, VERB);
        return new AggregateSteps(checked(aggregates), Optional.of(result), () -> ResultTypes.of(function, VERB));
    }

    /** @param function the user's function, which {@code result} calls */
    static AggregateSteps byName(
            List<? extends Aggregate<?, ?>> aggregates,
            Serializable function,
            Function2<Object, Aggregated, Object> result) {
        List<Aggregate<?, ?>> names = checked(aggregates);
        return byPosition(names, function, (key, all) -> result.apply(key, new NamedResults(names, all)));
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

    Flow ofEach(GroupSteps groups) {
        StepTypes types = groups.input().types().withValues(type);
        return groups.aggregate(VERB, new Statistics(aggregates, result).aggregation(), types, functions());
    }

    /** All records are one group of the only reducer, which thus knows if there were none. */
    Flow ofAll(Flow input) {
        Flow keyed = input.mapKeys(
                VERB,
                new StepTypes(() -> INTEGER, input.types().values(), false),
                null,
                new Form.KeyBy(value -> 0),
                (key, value, out) -> out.emit(0, value));
        Statistics statistics = new Statistics(aggregates, result);
        return ofEach(new GroupSteps(keyed, null, Grouping.NONE.reducers(1)))
                .then(
                        VERB,
                        new Action.Each(() -> new OnlyResult(statistics), Code.CHANGES_KEYS),
                        new StepTypes(() -> VOID, type, false),
                        functions());
    }

    /** Passes on the result of the only group without its key, or else gives the result of no values. */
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
