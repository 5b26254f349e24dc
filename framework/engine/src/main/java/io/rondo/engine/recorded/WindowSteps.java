package io.rondo.engine.recorded;

import io.rondo.api.Aggregate;
import io.rondo.api.Dataset;
import io.rondo.api.Function2;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Reducer;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.ResultTypes;
import io.rondo.engine.recorded.aggregate.Aggregation;
import io.rondo.engine.recorded.aggregate.Extractions;
import io.rondo.engine.recorded.aggregate.Statistics;
import io.rondo.engine.recorded.graph.Action.Code;
import io.rondo.engine.recorded.graph.StepTypes;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Records a step that gives each value of a sorted group a result, which depends on the values before it.
 *
 * @param result the user's function of a value and what its {@link Window} says
 */
record WindowSteps(String verb, GroupSteps groups, Function2<?, ?, ?> result) {
    WindowSteps {
        Refusals.requireArgument(result, verb);
        groups.input().refusePositions(verb);
        if (!groups.grouping().sortsGroups()) {
            throw new IllegalPlan(
                    verb + " takes the values of a group in their order, and these have none. Put sortedBy before it.");
        }
    }

    <K, R> Dataset<K, R> rowNumber() {
        return over(Window.RowNumber::new, null);
    }

    /** @param dense whether equal values leave no gap after them */
    <K, R> Dataset<K, R> rank(boolean dense) {
        if (groups.grouping().order() == null) {
            throw new IllegalPlan(verb + " must know which values sort alike, and cannot see the components of their"
                    + " keys. Form the groups with groupBy(function).sortedBy(function).");
        }
        Function2<Object, Object, Boolean> split = groups.grouping().split();
        return reduced(
                groups.with(groups.grouping().withTiesApart()),
                () -> new RankReducer(function(), split, groups.input(), dense),
                split);
    }

    <K, R> Dataset<K, R> lag(int distance) {
        if (distance < 1) {
            throw new IllegalPlan("lag(" + distance + ", …): the distance must be at least 1."
                    + " For a later value, sort the other way.");
        }
        UnaryOperator<Object> copy = Copies.of(groups.input().valueType());
        return over(() -> new Window.Lag(distance, copy), null);
    }

    <K, R> Dataset<K, R> running(Aggregate<?, ?> aggregate) {
        Refusals.requireArgument(aggregate == null ? null : aggregate.of(), verb);
        if (Extractions.keepsValues(aggregate)) {
            throw new IllegalPlan("running takes no percentile and no exact distinct count, which keep a whole group"
                    + " in memory. Use approximateDistinct, or a reducer.");
        }
        Aggregation aggregation = new Statistics(List.of(aggregate), Optional.empty()).aggregation();
        UnaryOperator<Object> copy = Copies.of(Statistics.typeOf(aggregate));
        return over(() -> new Window.Running(aggregation, copy), aggregate);
    }

    /**
     * @param windows makes a window for each group
     * @param functions the user's objects that the windows call
     */
    private <K, R> Dataset<K, R> over(Supplier<Window> windows, Object functions) {
        Function2<Object, Object, Object> function = function();
        Reducer<Object, Object, Object, Object> reducer = (key, values, out) -> {
            Window window = windows.get();
            for (Object value : values) {
                out.emit(key, FailedAt.call(function, value, window.next(value)));
            }
        };
        return reduced(groups, () -> reducer, functions);
    }

    @SuppressWarnings("unchecked") // the API's signatures have checked the types
    private Function2<Object, Object, Object> function() {
        return (Function2<Object, Object, Object>) result;
    }

    private <K, R> Dataset<K, R> reduced(
            GroupSteps steps, Supplier<Reducer<Object, Object, Object, Object>> reducer, Object functions) {
        StepTypes types = groups.input().types().withValues(() -> ResultTypes.of(result, verb));
        return new RecordedDataset<>(
                steps.reduce(verb, reducer, Code.KEEPS_KEYS, types, new Object[] {result, functions})
                        .repeatingKeys());
    }
}
