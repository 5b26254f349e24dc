package io.rondo.api;

/**
 * Emits each record as it is.
 *
 * @deprecated records can be written or grouped as they were read
 */
@Deprecated
public final class Identity<K, V> implements Mapper<K, V, K, V> {
    @Override
    public void map(K key, V value, Emitter<K, V> out) {
        out.emit(key, value);
    }
}
