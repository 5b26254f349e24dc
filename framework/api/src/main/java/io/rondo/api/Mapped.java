package io.rondo.api;

import io.rondo.api.io.Destination;

/**
 * The earlier name of {@link Dataset}, for programs that name the type of a step.
 *
 * @deprecated use {@link Dataset}
 */
@Deprecated
@DoNotImplement
public interface Mapped<K, V> extends Reduced<K, V>, Shuffled<K, V> {
    Dataset<K, V> union(Dataset<K, V> other);

    Dataset<K, V> and(Dataset<K, V> other);

    /** Like {@link #union}, for records that the program holds under this name. */
    default Dataset<K, V> and(Mapped<K, V> other) {
        return union(other.asIs());
    }

    /** These records under today's name. */
    default Dataset<K, V> asIs() {
        return (Dataset<K, V>) this;
    }

    @Override
    Dataset<K, V> write(Destination<? super K, ? super V> sink);
}
