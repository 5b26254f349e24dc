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

    /** The path of a partition, as {@link io.rondo.engine.planned.io.Partitions} has it. */
    String pathOf(String partition);

    /** The paths of the partitions that the program has named as those that the job replaces. */
    List<String> namedPartitions();

    /** Makes the commit remove the rows of the partitions with these paths. */
    void empty(List<String> paths) throws Exception;
}
