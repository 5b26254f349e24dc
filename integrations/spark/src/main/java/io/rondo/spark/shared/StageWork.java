package io.rondo.spark.shared;

import java.io.Serializable;
import java.util.List;
import java.util.Map;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.util.CollectionAccumulator;
import org.apache.spark.util.SerializableConfiguration;

/**
 * What all tasks of a stage are sent. Stages are named by the numbers in the ids of attempts.
 *
 * @param description of the job, encoded
 * @param choices of the planning stages that this one awaits
 * @param partitions of each shuffle that the stage sends
 * @param results takes the encoded result of each attempt that succeeds
 */
public record StageWork(
        String job,
        int stage,
        Broadcast<byte[]> description,
        Broadcast<SerializableConfiguration> hadoop,
        Map<Integer, byte[]> choices,
        List<Integer> partitions,
        CollectionAccumulator<byte[]> results)
        implements Serializable {
    /** In place of a stage. Its tasks only tell their executors that the job is over. */
    public static final int END_OF_JOB = Integer.MIN_VALUE;
}
