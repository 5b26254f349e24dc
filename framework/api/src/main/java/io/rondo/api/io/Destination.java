package io.rondo.api.io;

/**
 * What a plan can write to: a directory of files, as an {@link io.rondo.api.Output}, or a {@link Sink}. The engine
 * commits files itself; a sink brings a committer. Other implementations are refused.
 */
public interface Destination<K, V> {
    /**
     * Names what is written, without secrets. It stands in messages, and must be equal on the client and in tasks. Two
     * destinations of one job with equal names are refused.
     */
    String name();
}
