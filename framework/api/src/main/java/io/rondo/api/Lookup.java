package io.rondo.api;

/**
 * A dataset as a table that is broadcast to every task. A later step may ask it if its lambda captures it, or if its
 * mapper or reducer was given it.
 */
public interface Lookup<K, V> {
    /**
     * The value of a key, or null if there is none. For the task's thread.
     *
     * @throws IllegalStateException outside of a step, as in {@code define} itself
     */
    V get(K key);
}
