package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;

/**
 * The keys of a {@link GroupTable}. It numbers them in the order of their arrival, so the order of a table never depends
 * on its size or its hash. For one thread.
 */
interface KeyTable {
    int size();

    /** The keys by their numbers, valid until more are added. */
    Column[] columns();

    /** The keys of a range of numbers, at most a batch, from row 0 on. Valid until the next call. */
    Column[] range(int from, int count);

    /** Puts the number of each listed row's key into {@code found}. A new key gets the next number. */
    void add(Column[] batch, int[] rows, int count, int[] found);

    /** Gives each row a number of its own, without a search. Until it is cleared, the table cannot be searched. */
    void addUnsearched(Column[] batch, int[] rows, int count, int[] found);

    /** Estimates its memory, from the keys alone. */
    long bytes();

    /** Removes all keys, and keeps the arrays. */
    void clear();

    /** Leaves its large arrays to later tables. It cannot be searched or cleared after that. */
    default void release() {}
}
