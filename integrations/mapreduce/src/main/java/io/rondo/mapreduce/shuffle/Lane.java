package io.rondo.mapreduce.shuffle;

import java.io.IOException;

/** The way of records from a mapper to the engine's sort. For one thread at a time. */
interface Lane<K, V> {
    void add(K key, V value, int partition) throws IOException, InterruptedException;

    /** Sends what it holds. Called after the last record. */
    default void finish() throws IOException, InterruptedException {}

    /** The size of the records so far, as Hadoop serializes them. */
    long serializedBytes();
}
