package io.rondo.engine.recorded;

import io.rondo.api.Aggregate;
import io.rondo.api.Aggregated;
import io.rondo.api.Combiner;
import io.rondo.api.Dataset;
import io.rondo.api.Function1;
import io.rondo.api.Function2;
import io.rondo.api.Function3;
import io.rondo.api.Function4;
import io.rondo.api.Grouped;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Partitioner;
import io.rondo.api.Reducer;
import io.rondo.api.SortOrder;
import io.rondo.api.Window;
import io.rondo.api.Windowed;
import io.rondo.api.Windows;
import io.rondo.api.io.Destination;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.ResultTypes;
import io.rondo.engine.recorded.aggregate.Aggregation;
import io.rondo.engine.recorded.aggregate.Top;
import io.rondo.engine.recorded.graph.Action.Code;
import io.rondo.engine.recorded.graph.StepTypes;
import java.io.Serializable;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * Groups that collect the program's choices, and add steps to its plan when it says what becomes of them. Immutable.
 */
@SuppressWarnings("unchecked") // as in RecordedDataset
final class RecordedGroups<K, V> implements Grouped<K, V> {
    private final String verb;
    private final GroupSteps steps;
    private final Grouping grouping;
    private final Flow input;

    RecordedGroups(String verb, GroupSteps steps) {
        this.verb = verb;
        this.steps = steps;
        this.grouping = steps.grouping();
        this.input = steps.input();
        input.plan().looseEnds().add(this, verb);
    }

    /** Marks these groups as used. */
    private GroupSteps use() {
        input.plan().looseEnds().remove(this);
        return steps;
    }

    private Grouped<K, V> choose(String choice, Grouping choices) {
        return new RecordedGroups<>(choice, use().with(choices).calling(choice, ""));
    }

    @Override
    public Grouped<K, V> groupBy(String... components) {
        if (input.types().positions()) {
            throw new IllegalPlan(
                    "groupBy with names takes components of the key, and these keys only say where each record"
                            + " stood in its input. To group by a column, give a function: groupBy(Order::customer).");
        }
        return choose("groupBy", grouping.groupBy(List.of(components)));
    }

    @Override
    public <O> Grouped<K, V> sortedBy(Function1<? super V, O> order) {
        return sortedBy(order, false);
    }

    private Grouped<K, V> sortedBy(Function1<? super V, ?> order, boolean descending) {
        GroupOrder sort = new GroupOrder((Function1<Object, Object>) order, descending);
        Refusals.requireArgument(order, sort.verb());
        return choose(sort.verb(), grouping.sortedBy(sort));
    }

    @Override
    public <O> Grouped<K, V> sortedByDescending(Function1<? super V, O> order) {
        return sortedBy(order, true);
    }

    @Override
    public Grouped<K, V> orderBy(SortOrder<? super V> order) {
        Function1<?, ?> ranks = new OrderRanks(order);
        return choose("orderBy", grouping.sortedBy(new GroupOrder((Function1<Object, Object>) ranks, false)));
    }

    @Override
    public Grouped<K, V> splitWhen(Function2<? super V, ? super V, Boolean> between) {
        return choose("splitWhen", grouping.splitWhen((Function2<Object, Object, Boolean>) between));
    }

    @Override
    public Grouped<K, V> combine(Combiner<V> combiner) {
        input.plan().closedWithTask(combiner);
        return choose("combine", grouping.combine((Combiner<Object>) combiner, "combine"));
    }

    @Override
    public Grouped<K, V> combineWith(Class<? extends Reducer<? super K, V, K, V>> type) {
        Refusals.requireArgument(type, "combineWith");
        return combined(Instances.of(type)::make, type, type);
    }

    @Override
    public Grouped<K, V> combineWith(Reducer<? super K, V, K, V> reducer) {
        Refusals.requireArgument(reducer, "combineWith");
        return combined(() -> reducer, reducer.getClass(), reducer);
    }

    private Grouped<K, V> combined(Supplier<?> reducer, Class<?> type, Object given) {
        return new RecordedGroups<>(
                "combine", use().combinedBy(closedWithTask(reducer), CallSites.nameOf(type), given));
    }

    @Override
    public Grouped<K, V> partitionBy(Partitioner<K> partitioner) {
        return choose("partitionBy", grouping.partitionBy((Partitioner<Object>) partitioner));
    }

    @Override
    public Grouped<K, V> reducers(int count) {
        return choose("reducers", grouping.reducers(count));
    }

    @Override
    public Dataset<K, V> sorted() {
        boolean keyless = input.types().hasNoKeys();
        if (keyless || input.types().positions()) {
            throw new IllegalPlan("sorted sorts by key, and "
                    + (keyless ? "these records have none" : "these keys only say where each record stood in its input")
                    + ". To sort the values, write sortedBy(value -> value).");
        }
        return use().with(grouping.sorted()).records("sorted");
    }

    @Override
    public Dataset<K, Long> count() {
        StepTypes types = input.types().withValues(() -> DataType.of(Long.class));
        return new RecordedDataset<>(use().aggregate("count", Aggregation.count(), types, null));
    }

    @Override
    public Dataset<K, V> fold(Combiner<V> fold) {
        return use().fold((Combiner<Object>) input.plan().closedWithTask(fold));
    }

    @Override
    public <A> Dataset<K, A> aggregate(Aggregate<V, A> aggregate) {
        return aggregated(AggregateSteps.of(aggregate));
    }

    @Override
    public <A, B, R> Dataset<K, R> aggregate(Aggregate<V, A> a, Aggregate<V, B> b, Function2<A, B, R> result) {
        return aggregated(AggregateSteps.byPosition(
                Arrays.asList(a, b), result, (key, all) -> result.apply((A) all[0], (B) all[1])));
    }

    @Override
    public <A, B, C, R> Dataset<K, R> aggregate(
            Aggregate<V, A> a, Aggregate<V, B> b, Aggregate<V, C> c, Function3<A, B, C, R> result) {
        return aggregated(AggregateSteps.byPosition(
                Arrays.asList(a, b, c), result, (key, all) -> result.apply((A) all[0], (B) all[1], (C) all[2])));
    }

    @Override
    public <A, B, C, D, R> Dataset<K, R> aggregate(
            Aggregate<V, A> a,
            Aggregate<V, B> b,
            Aggregate<V, C> c,
            Aggregate<V, D> d,
            Function4<A, B, C, D, R> result) {
        return aggregated(AggregateSteps.byPosition(
                Arrays.asList(a, b, c, d),
                result,
                (key, all) -> result.apply((A) all[0], (B) all[1], (C) all[2], (D) all[3])));
    }

    @Override
    public <R> Dataset<K, R> aggregate(
            List<? extends Aggregate<? super V, ?>> aggregates, Function2<? super K, Aggregated, R> result) {
        return aggregated(AggregateSteps.byName(aggregates, result, (key, all) -> result.apply((K) key, all)));
    }

    private <R> Dataset<K, R> aggregated(AggregateSteps aggregates) {
        return new RecordedDataset<>(aggregates.ofEach(use()));
    }

    private static Supplier<DataType> resultOf(Serializable function, String step) {
        Refusals.requireArgument(function, step);
        return () -> ResultTypes.of(function, step);
    }

    @Override
    public <O> Dataset<K, V> top(int count, Function1<? super V, O> order) {
        DataType values = input.valueType();
        Aggregation top = Top.of(
                count,
                (Function1<Object, Object>) order,
                resultOf(order, "top").get(),
                Codecs.value(values),
                Copies.of(values));
        return new RecordedDataset<>(
                use().aggregate("top", top, input.types(), order).repeatingKeys());
    }

    @Override
    public <R> Dataset<K, R> mapGroups(Function1<Iterable<V>, R> function) {
        input.refusePositions("mapGroups");
        StepTypes types = input.types().withValues(resultOf(function, "mapGroups"));
        Reducer<Object, Object, Object, Object> reducer =
                (key, values, out) -> out.emit(key, function.apply((Iterable<V>) values));
        return new RecordedDataset<>(use().reduce("mapGroups", () -> reducer, Code.KEEPS_KEYS, types, function));
    }

    @Override
    public <R> Dataset<K, R> rowNumber(Function2<? super V, Long, R> result) {
        return new WindowSteps("rowNumber", use(), result).of(Windows.rowNumber());
    }

    @Override
    public <R> Dataset<K, R> rank(Function2<? super V, Long, R> result) {
        return new WindowSteps("rank", use(), result).of(Windows.rank());
    }

    @Override
    public <R> Dataset<K, R> denseRank(Function2<? super V, Long, R> result) {
        return new WindowSteps("denseRank", use(), result).of(Windows.denseRank());
    }

    @Override
    public <R> Dataset<K, R> lag(int distance, Function2<? super V, ? super V, R> result) {
        return new WindowSteps("lag", use(), result).ofNeighbour(Windows.lag(value -> value, distance));
    }

    @Override
    public <R> Dataset<K, R> lead(int distance, Function2<? super V, ? super V, R> result) {
        return new WindowSteps("lead", use(), result).ofNeighbour(Windows.lead(value -> value, distance));
    }

    @Override
    public <A, R> Dataset<K, R> running(Aggregate<V, A> aggregate, Function2<? super V, ? super A, R> result) {
        return new WindowSteps("running", use(), result).of(Windows.running(aggregate));
    }

    @Override
    public <A, R> Dataset<K, R> window(Window<V, A> window, Function2<? super V, ? super A, R> result) {
        return new WindowSteps("window", use(), result).of(window);
    }

    @Override
    public <R> Dataset<K, R> window(
            List<? extends Window<? super V, ?>> windows, Function2<? super V, Windowed, R> result) {
        return new WindowSteps("window", use(), result).named(windows);
    }

    @Override
    public <K2, V2> Dataset<K2, V2> reduce(Class<? extends Reducer<? super K, V, K2, V2>> type) {
        DataType[] types = Generics.arguments(type, Reducer.class);
        return reduced(Instances.of(type)::make, type, StepTypes.of(types[2], types[3]), type);
    }

    @Override
    public <K2, V2> Dataset<K2, V2> reduce(Reducer<? super K, V, K2, V2> reducer) {
        Refusals.requireArgument(reducer, "reduce");
        return reduced(
                () -> reducer,
                reducer.getClass(),
                Generics.emittedBy(
                        reducer, Reducer.class, "reducer", "byKey().reduce(reducer, Key.class, Value.class)"),
                reducer);
    }

    @Override
    public <K2, V2> Dataset<K2, V2> reduce(
            Reducer<? super K, V, K2, V2> reducer, Class<K2> keyType, Class<V2> valueType) {
        Refusals.requireArgument(reducer, "reduce");
        return reduced(
                () -> reducer, reducer.getClass(), StepTypes.of(DataType.of(keyType), DataType.of(valueType)), reducer);
    }

    private <K2, V2> Dataset<K2, V2> reduced(Supplier<?> reducer, Class<?> type, StepTypes types, Object given) {
        return new RecordedDataset<>(use().calling("reduce", CallSites.nameOf(type))
                .reduce("reduce", closedWithTask(reducer), Code.USER, types, given));
    }

    private Supplier<Reducer<Object, Object, Object, Object>> closedWithTask(Supplier<?> reducer) {
        return () -> (Reducer<Object, Object, Object, Object>) input.plan().closedWithTask(reducer.get());
    }

    @Override
    public Dataset<K, V> records() {
        if (grouping.split() != null || !grouping.components().isEmpty()) {
            String choice = grouping.split() != null ? "splitWhen" : "groupBy";
            throw new IllegalPlan(choice + " does nothing without a reduce. Add one, or leave " + choice + " out.");
        }
        return use().records(verb);
    }

    @Override
    public Dataset<K, V> write(Destination<? super K, ? super V> sink) {
        return records().write(sink);
    }
}
