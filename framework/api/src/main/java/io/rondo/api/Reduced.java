package io.rondo.api;

import io.rondo.api.io.Destination;

/**
 * The earlier name of a {@link Dataset} that a reducer leaves, for programs that name the type of a step.
 *
 * @deprecated use {@link Dataset}
 */
@Deprecated
@DoNotImplement
public interface Reduced<K, V> {
    Dataset<K, V> write(Destination<? super K, ? super V> sink);
}
