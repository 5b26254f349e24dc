package io.rondo.engine.recorded;

import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The values of a list that {@code define} has made. It has one split, since tasks that each made the list in another
 * order, as from a set, would lose some values and repeat others.
 */
public final class ListSource<V> implements Source<Long, V, ListSource.All> {
    /** The assumed size of a value. */
    private static final long VALUE_BYTES = 100;

    private final List<V> values;
    private final Class<V> type;
    private final UnaryOperator<Object> copy;

    record All(int values) implements Split {
        @Override
        public long length() {
            return values * VALUE_BYTES;
        }

        @Override
        public String toString() {
            return "0 to " + values;
        }
    }

    ListSource(List<? extends V> values, Class<V> type) {
        this.values = new ArrayList<>(values);
        this.type = type;
        this.copy = Copies.of(DataType.of(type));
    }

    public List<V> values() {
        return values;
    }

    @Override
    public Class<Long> keyType() {
        return Long.class;
    }

    @Override
    public Class<V> valueType() {
        return type;
    }

    @Override
    public String name() {
        return "a list of " + values.size();
    }

    @Override
    public boolean keysArePositions() {
        return true;
    }

    @Override
    public List<All> splits(long length) {
        return List.of(new All(values.size()));
    }

    @Override
    public RecordReader<Long, V> open(All split) {
        return new RecordReader<>() {
            private int at = -1;
            private V value;

            @Override
            @SuppressWarnings("unchecked")
            public boolean next() {
                boolean found = ++at < values.size();
                value = found ? (V) copy.apply(values.get(at)) : null;
                return found;
            }

            @Override
            public Long key() {
                return (long) at;
            }

            @Override
            public V value() {
                return value;
            }

            @Override
            public double fraction() {
                return (double) Math.max(0, at) / Math.max(1, values.size());
            }

            @Override
            public void close() {}
        };
    }
}
