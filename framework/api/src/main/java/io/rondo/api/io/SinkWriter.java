package io.rondo.api.io;

import java.io.Closeable;
import java.io.IOException;

/** Takes the records of one attempt, on the task's thread. */
public interface SinkWriter<K, V> extends Closeable {
    /** Takes a record. Key and value may be used again by the caller afterwards. */
    void write(K key, V value) throws Exception;

    /**
     * Makes what was written durable where no reader sees it. Called once, after the last record.
     *
     * @return a receipt, by which {@link Committer#prepare} finds the records: at most 1 KiB in UTF-8, without secrets
     */
    String prepare() throws Exception;

    /**
     * Called once, after {@link #prepare} or in place of it. Must keep what was prepared; the committer removes
     * leftovers.
     */
    @Override
    void close() throws IOException;
}
