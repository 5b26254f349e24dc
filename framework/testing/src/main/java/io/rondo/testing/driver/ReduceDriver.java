package io.rondo.testing.driver;

import io.rondo.api.CurrentTask;
import io.rondo.api.Emitter;
import io.rondo.api.Reducer;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.executed.local.LocalShuffle;
import io.rondo.engine.recorded.Generics;
import io.rondo.testing.driver.RecordingContext.Given;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Tests a reducer:
 *
 * <pre>{@code
 * ReduceDriver.of(Sum.class).input("a", 1L, 2L).input("b", 5L).expect("a", 3L).expect("b", 5L).verify();
 * }</pre>
 *
 * Records are sorted by key and grouped as in a job; the values of one key keep the order in which they were given.
 * They can be iterated over once, and a byte view is overwritten when the next value is requested.
 */
public final class ReduceDriver<K, V, K2, V2> extends Driver<K2, V2, ReduceDriver<K, V, K2, V2>> {
    private final Supplier<? extends Reducer<K, V, K2, V2>> reducer;
    private final DataType keyType;
    private final DataType valueType;
    private final List<Pair<K, V>> inputs = new ArrayList<>();
    private List<String> groupComponents = List.of();

    private ReduceDriver(
            String subject, Supplier<? extends Reducer<K, V, K2, V2>> reducer, DataType keyType, DataType valueType) {
        super(subject);
        this.reducer = reducer;
        this.keyType = keyType;
        this.valueType = valueType;
    }

    /**
     * Tests a reducer class. It is created by its constructor without parameters, as in a job; its types are read from
     * its type arguments.
     */
    public static <K, V, K2, V2> ReduceDriver<K, V, K2, V2> of(Class<? extends Reducer<K, V, K2, V2>> type) {
        DataType[] types = Generics.arguments(type, Reducer.class);
        return new ReduceDriver<>(
                type.getSimpleName(), () -> Driver.<Reducer<K, V, K2, V2>>instance(type), types[0], types[1]);
    }

    /** Tests a lambda or an existing instance. */
    public static <K, V, K2, V2> ReduceDriver<K, V, K2, V2> of(
            Reducer<K, V, K2, V2> reducer, Class<K> keyType, Class<V> valueType) {
        return new ReduceDriver<>("The reducer", () -> reducer, DataType.of(keyType), DataType.of(valueType));
    }

    /** Adds input values for a key. */
    @SafeVarargs
    public final ReduceDriver<K, V, K2, V2> input(K key, V... values) {
        for (V value : values) {
            inputs.add(new Pair<>(key, value));
        }
        return this;
    }

    /** Groups by the first components of a record key, like {@code groupBy} of a plan. */
    public ReduceDriver<K, V, K2, V2> groupBy(String... components) {
        groupComponents = List.of(components);
        return this;
    }

    @Override
    ReduceDriver<K, V, K2, V2> self() {
        return this;
    }

    @Override
    List<Pair<K, V>> inputs() {
        return inputs;
    }

    @Override
    Outcome<K2, V2> run(Given given) throws Exception {
        RecordingContext context = new RecordingContext("reduce", given);
        LocalShuffle<K, V> shuffle = Shuffles.of(keyType, valueType, groupComponents, Optional.empty());
        inputs.forEach(input -> shuffle.add(input.key(), input.value()));
        List<Pair<K2, V2>> emitted = new ArrayList<>();
        reduce(reducer, shuffle, context, context.guarded(into(emitted)));
        return context.outcome(emitted);
    }

    /** Runs one reduce task. */
    static <K, V, K2, V2> void reduce(
            Supplier<? extends Reducer<K, V, K2, V2>> instance,
            LocalShuffle<K, V> shuffle,
            RecordingContext context,
            Emitter<K2, V2> out)
            throws Exception {
        CurrentTask current = CurrentTask.use(context);
        try (current) {
            Reducer<K, V, K2, V2> reducer = instance.get();
            reducer.setup(context);
            shuffle.reduce(reducer, out);
            reducer.cleanup(out);
        }
    }
}
