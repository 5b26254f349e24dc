package io.rondo.engine.executed.io;

import io.rondo.api.io.SinkWriter;
import java.util.List;

/**
 * A sink's writer that keeps one file open at a time. The engine holds the attempt's records within bounded memory, and
 * hands them over partition by partition.
 */
public interface PartitionedWriter<K, V> extends SinkWriter<K, V> {
    /** A text that is not empty, and equal for just the values of one partition. */
    String partitionOf(V value) throws Exception;

    /** Called before the records of each partition. */
    void begin(String partition) throws Exception;

    /** Names, for people, those of the partitions so far whose rows the job's commit would replace. */
    default List<String> replaced() throws Exception {
        return List.of();
    }
}
