package io.rondo.engine.planned.legacy;

import io.rondo.api.Combiner;
import io.rondo.api.Dataset;
import io.rondo.api.Grouped;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Mapped;
import io.rondo.api.Output;
import io.rondo.api.Partitioner;
import io.rondo.api.Plan;
import io.rondo.api.Reduced;
import io.rondo.api.Reducer;
import io.rondo.api.Shuffled;
import io.rondo.api.io.Destination;
import io.rondo.engine.recorded.Plans;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Mapped, shuffled or reduced records with the rules of release d0439ca: a choice changes its shuffle in place, even after
 * {@code write}, and records that are not written are ignored. Today's datasets are immutable and must all be used, so the
 * steps are added to the plan only when the program has returned, and only if they lead to an output.
 */
@SuppressWarnings("deprecation")
final class PendingSteps<K, V> implements Mapped<K, V> {
    private final Plan plan;
    private final Supplier<Dataset<K, V>> input;
    private final Class<K> keyType;
    private final Class<V> valueType;
    private final boolean shuffles;
    private final List<UnaryOperator<Shuffled<K, V>>> choices = new ArrayList<>();
    private Combiner<V> combiner;
    private Partitioner<K> partitioner;
    private List<String> components = List.of();
    private int reducers;
    private boolean sorted;
    private Function<Shuffled<K, V>, Dataset<?, ?>> reduction;
    private Supplier<Reducer<K, V, ?, ?>> reducer;

    /** Null until the steps are in the plan. */
    private Shuffled<K, V> recorded;

    /** @param input adds the steps before the shuffle to the plan */
    PendingSteps(Plan plan, Supplier<Dataset<K, V>> input, Class<K> keyType, Class<V> valueType) {
        this(plan, input, keyType, valueType, false);
    }

    private PendingSteps(
            Plan plan, Supplier<Dataset<K, V>> input, Class<K> keyType, Class<V> valueType, boolean shuffles) {
        this.keyType = keyType;
        this.valueType = valueType;
        this.plan = plan;
        this.input = input;
        this.shuffles = shuffles;
    }

    /** The shuffle that takes a choice: this one, or a new one of these mapped records. */
    PendingSteps<K, V> shuffle() {
        if (shuffles && recorded != null) {
            throw new IllegalPlan("A shuffle is changed after code that was compiled against a later Rondo has used it."
                    + " Compile all of the job's jars against this version.");
        }
        return shuffles ? this : new PendingSteps<>(plan, this::asIs, keyType, valueType, true);
    }

    Mapped<K, V> andLater(Mapped<K, V> other) {
        return new PendingSteps<>(plan, () -> union(other.asIs()), keyType, valueType);
    }

    Shuffled<K, V> combineLater(Combiner<V> chosen) {
        combiner = chosen;
        return chooseLater(groups -> groups.combine(chosen));
    }

    Shuffled<K, V> partitionLater(Partitioner<K> chosen) {
        partitioner = chosen;
        return chooseLater(groups -> groups.partitionBy(chosen));
    }

    Shuffled<K, V> groupLater(String... names) {
        components = List.of(names);
        return chooseLater(groups -> groups.groupBy(names));
    }

    /** A choice that is repeated is refused when the steps are added. */
    private Shuffled<K, V> chooseLater(UnaryOperator<Shuffled<K, V>> choice) {
        choices.add(choice);
        return this;
    }

    Shuffled<K, V> sortLater() {
        sorted = true;
        return this;
    }

    /** The last number holds. */
    Shuffled<K, V> resizeLater(int count) {
        if (count < 1) {
            throw new IllegalPlan("reducers(" + count + "): there must be at least 1.");
        }
        reducers = count;
        return this;
    }

    @SuppressWarnings("unchecked") // reduced records can only be written
    <K2, V2> Reduced<K2, V2> reduceLater(
            Function<Shuffled<K, V>, Dataset<?, ?>> step, Supplier<Reducer<K, V, ?, ?>> instances) {
        reduction = step;
        reducer = instances;
        return (Reduced<K2, V2>) this;
    }

    Reduced<K, V> writeLater(Output<? super K, ? super V> output) {
        Plans.postpone(plan, () -> write(output));
        return this;
    }

    @SuppressWarnings("unchecked") // as in reduceLater
    private Shuffled<K, V> recorded() {
        if (recorded == null) {
            Shuffled<K, V> records = shuffles ? input.get().byKey() : input.get();
            for (UnaryOperator<Shuffled<K, V>> choice : choices) {
                records = choice.apply(records);
            }
            records = reducers > 0 ? records.reducers(reducers) : records;
            records = sorted ? records.sorted() : records;
            recorded = reduction == null ? records : (Dataset<K, V>) reduction.apply(records);
        }
        return recorded;
    }

    @Override
    public Dataset<K, V> asIs() {
        if (recorded() instanceof Grouped<K, V> groups) {
            recorded = groups.records();
        }
        return (Dataset<K, V>) recorded;
    }

    @Override
    public Class<K> keyType() {
        return keyType;
    }

    @Override
    public Class<V> valueType() {
        return valueType;
    }

    @Override
    public Combiner<V> combiner() {
        return combiner;
    }

    @Override
    public Partitioner<K> partitioner() {
        return partitioner;
    }

    @Override
    public List<String> groupComponents() {
        return components;
    }

    @Override
    public boolean totalOrder() {
        return sorted;
    }

    @Override
    public int reducerCount() {
        return reducers;
    }

    @Override
    public Supplier<Reducer<K, V, ?, ?>> reducer() {
        return reducer;
    }

    // For code that was compiled against a later release, and is given these records by an old library.

    @Override
    public Dataset<K, V> union(Dataset<K, V> other) {
        return asIs().union(other);
    }

    @Override
    public Dataset<K, V> and(Dataset<K, V> other) {
        return union(other);
    }

    @Override
    public Grouped<K, V> groupBy(String... components) {
        return recorded().groupBy(components);
    }

    @Override
    public Grouped<K, V> combine(Combiner<V> combiner) {
        return recorded().combine(combiner);
    }

    @Override
    public Grouped<K, V> partitionBy(Partitioner<K> partitioner) {
        return recorded().partitionBy(partitioner);
    }

    @Override
    public Grouped<K, V> reducers(int count) {
        return recorded().reducers(count);
    }

    @Override
    public Dataset<K, V> sorted() {
        return recorded().sorted();
    }

    @Override
    public Dataset<K, V> fold(Combiner<V> fold) {
        return recorded().fold(fold);
    }

    @Override
    public <K2, V2> Dataset<K2, V2> reduce(Class<? extends Reducer<? super K, V, K2, V2>> type) {
        return recorded().reduce(type);
    }

    @Override
    public <K2, V2> Dataset<K2, V2> reduce(Reducer<? super K, V, K2, V2> instance) {
        return recorded().reduce(instance);
    }

    @Override
    public Dataset<K, V> write(Destination<? super K, ? super V> sink) {
        return asIs().write(sink);
    }
}
