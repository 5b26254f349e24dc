package io.rondo.engine.recorded.aggregate;

import io.rondo.api.codec.ByteView;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A multiset of encoded values in a task's scratch files. Each view is valid until the next. For one thread. */
public interface SpilledValues {
    void add(Stream<ByteView> values);

    /** Takes over the values of another, which must not be used again. */
    void addAll(SpilledValues other);

    /** The sum of the values' lengths. */
    long bytes();

    /** Visits the values in any order. May be called again. */
    void forEach(Consumer<ByteView> visitor);

    long countDistinct();

    /** Frees their disk space before the task ends. To be called last. */
    void delete();
}
