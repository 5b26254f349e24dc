package io.rondo.engine.recorded;

import io.rondo.api.Function1;
import io.rondo.api.Partitioner;
import io.rondo.api.codec.Descending;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.Orders;
import io.rondo.engine.data.codec.ResultTypes;
import io.rondo.engine.recorded.graph.Form;
import java.util.List;
import java.util.Optional;

/**
 * Sorts the values of each group in the shuffle, by a composite key: the record's own key, then the value's rank.
 */
record GroupOrder(Function1<Object, Object> rank, boolean descending) {
    /** The report of a failure names its group by the record's own key. */
    private sealed interface CompositeKey {
        Object key();
    }

    private record AscendingKey<K, R>(K key, R rank) implements CompositeKey {
        @Override
        public String toString() {
            return String.valueOf(key);
        }
    }

    private record DescendingKey<K, R>(K key, @Descending R rank) implements CompositeKey {
        @Override
        public String toString() {
            return String.valueOf(key);
        }
    }

    /** The step's name in the program. */
    String verb() {
        return descending ? "sortedByDescending" : "sortedBy";
    }

    /** @param sorted whether the groups are sorted too */
    Codec<Object> wholeKeys(DataType keyType, boolean sorted) {
        DataType rankType = ResultTypes.of(rank, verb());
        Orders.codec(rankType, verb());
        DataType composite = composite(keyType);
        return sorted || !Codecs.key(rankType).ordered() ? Codecs.sortKey(composite) : Codecs.key(composite);
    }

    DataType composite(DataType keyType) {
        return new DataType(
                descending ? DescendingKey.class : AscendingKey.class, List.of(keyType, ResultTypes.of(rank, verb())));
    }

    Form.SortKey form() {
        return new Form.SortKey(
                this::compose,
                OrderRanks.readersOf(rank),
                Optional.of(GroupOrder::ownKey),
                new Form.Rank(rank, ResultTypes.of(rank, verb()).type()),
                false);
    }

    Object compose(Object key, Object value) throws Exception {
        Object found = rank.apply(value);
        return descending ? new DescendingKey<>(key, found) : new AscendingKey<>(key, found);
    }

    static Object ownKey(Object composite) {
        return ((CompositeKey) composite).key();
    }

    static Partitioner<Object> ofOwnKeys(Partitioner<Object> partitioner) {
        return (key, partitions) -> partitioner.partition(ownKey(key), partitions);
    }
}
