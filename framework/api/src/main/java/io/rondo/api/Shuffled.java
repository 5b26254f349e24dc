package io.rondo.api;

import io.rondo.api.io.Destination;

/**
 * What a {@link Dataset} and a {@link Grouped} have in common: records that can be shuffled by their keys. It is the type of a choice
 * between the two, as in {@code (count > 0 ? words.reducers(count) : words).reduce(Sum.class)}. The two types describe these steps.
 */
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
}
