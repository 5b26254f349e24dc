package io.rondo.api.io;

/**
 * What a plan can read: files, as an {@link io.rondo.api.Input}, or a {@link Source}. The engine finds, cuts and opens
 * files itself, in its storage and with the submitter's rights; a source does that on its own. Other implementations
 * are refused.
 */
public interface Origin<K, V> {
    /** The class of the keys. */
    Class<K> keyType();

    /** The class of the values. */
    Class<V> valueType();

    /** Names what is read, without secrets. It stands in messages, and must be equal on the client and in tasks. */
    String name();

    /** Whether keys say only where a record stands. Folding or joining by such keys is refused. */
    default boolean keysArePositions() {
        return false;
    }
}
