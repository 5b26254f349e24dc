package io.rondo.api;

import io.rondo.api.io.Destination;
import java.util.List;
import java.util.function.Supplier;

/**
 * The earlier name of {@link Grouped}, for programs that name the type of a step.
 *
 * @deprecated use {@link Grouped}
 */
@Deprecated
@DoNotImplement
public interface Shuffled<K, V> {
    Grouped<K, V> groupBy(String... components);

    Grouped<K, V> combine(Combiner<V> combiner);

    Grouped<K, V> partitionBy(Partitioner<K> partitioner);

    Grouped<K, V> reducers(int count);

    Dataset<K, V> sorted();

    Dataset<K, V> fold(Combiner<V> fold);

    <K2, V2> Dataset<K2, V2> reduce(Class<? extends Reducer<? super K, V, K2, V2>> type);

    <K2, V2> Dataset<K2, V2> reduce(Reducer<? super K, V, K2, V2> reducer);

    Dataset<K, V> write(Destination<? super K, ? super V> sink);

    /**
     * The class of the keys.
     *
     * @deprecated keep it in a variable
     */
    @Deprecated
    default Class<K> keyType() {
        throw LaterSteps.missing(this, "keyType");
    }

    /**
     * The class of the values.
     *
     * @deprecated keep it in a variable
     */
    @Deprecated
    default Class<V> valueType() {
        throw LaterSteps.missing(this, "valueType");
    }

    /**
     * The chosen combiner or fold, or null.
     *
     * @deprecated keep it in a variable
     */
    @Deprecated
    default Combiner<V> combiner() {
        throw LaterSteps.missing(this, "combiner");
    }

    /**
     * The chosen partitioner, or null.
     *
     * @deprecated keep it in a variable
     */
    @Deprecated
    default Partitioner<K> partitioner() {
        throw LaterSteps.missing(this, "partitioner");
    }

    /**
     * What {@link #groupBy} was given, or an empty list.
     *
     * @deprecated keep it in a variable
     */
    @Deprecated
    default List<String> groupComponents() {
        throw LaterSteps.missing(this, "groupComponents");
    }

    /**
     * Whether {@link #sorted} was chosen.
     *
     * @deprecated keep it in a variable
     */
    @Deprecated
    default boolean totalOrder() {
        throw LaterSteps.missing(this, "totalOrder");
    }

    /**
     * The chosen number of reducers, or 0.
     *
     * @deprecated keep it in a variable
     */
    @Deprecated
    default int reducerCount() {
        throw LaterSteps.missing(this, "reducerCount");
    }

    /**
     * Null, except in a jar of the first release, where {@code reduce} changes this object.
     *
     * @deprecated keep it in a variable
     */
    @Deprecated
    default Supplier<Reducer<K, V, ?, ?>> reducer() {
        return null;
    }
}
