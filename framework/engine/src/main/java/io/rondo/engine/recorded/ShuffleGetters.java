package io.rondo.engine.recorded;

import io.rondo.api.Combiner;
import io.rondo.api.Partitioner;
import io.rondo.api.Shuffled;
import io.rondo.engine.recorded.graph.StepTypes;
import java.util.List;

/** The deprecated getters of {@link Shuffled}, for datasets and groups. */
@SuppressWarnings({"deprecation", "unchecked"})
interface ShuffleGetters<K, V> extends Shuffled<K, V> {
    StepTypes recordTypes();

    Grouping choices();

    @Override
    default Class<K> keyType() {
        return (Class<K>) recordTypes().keys().get().type();
    }

    @Override
    default Class<V> valueType() {
        return (Class<V>) recordTypes().values().get().type();
    }

    @Override
    default Combiner<V> combiner() {
        return (Combiner<V>) choices().combiner();
    }

    @Override
    default Partitioner<K> partitioner() {
        return (Partitioner<K>) choices().partitioner();
    }

    @Override
    default List<String> groupComponents() {
        return choices().components();
    }

    @Override
    default boolean totalOrder() {
        return choices().totalOrder();
    }

    @Override
    default int reducerCount() {
        return choices().reducers();
    }
}
