package io.rondo.spark;

import io.rondo.base.error.RondoException;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.spark.task.SegmentCounts;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Checks before the commit that Spark has delivered each segment. Spark fails a fetch from a file that is missing, but takes the
 * end of a truncated file for the end of its records. A reducer cannot notice that, since empty segments are not sent.
 *
 * <p>So the segments that were sent and received are summed for each shuffle, which costs one number for each task. For one thread.
 */
final class ShuffleBalance {
    /** A shuffle or a partition of a stage. */
    private record Key(int stage, int index) {}

    private final Map<Key, Long> sentByShuffle = new HashMap<>();

    /** Several tasks may read one partition, and the one that has got the least counts. */
    private final Map<Key, Integer> receivedByPartition = new HashMap<>();

    /** Takes the counts of a task's chosen attempt. */
    void add(int stage, SegmentCounts counts) {
        for (int shuffle = 0; shuffle < counts.sent().size(); shuffle++) {
            sentByShuffle.merge(new Key(stage, shuffle), (long) counts.sent().get(shuffle), Long::sum);
        }
        counts.received()
                .forEach(
                        one -> receivedByPartition.merge(new Key(one.stage(), one.index()), one.segments(), Math::min));
    }

    /**
     * Passes over a shuffle with a partition that nobody has asked for, as after a choice that has skipped its readers.
     *
     * @param partitions of each shuffle that the stage sends
     */
    void requireComplete(int stage, List<Integer> partitions) {
        int first = 0;
        for (int shuffle = 0; shuffle < partitions.size(); shuffle++) {
            IntSummaryStatistics received = IntStream.range(first, first + partitions.get(shuffle))
                    .mapToObj(index -> receivedByPartition.get(new Key(stage, index)))
                    .filter(Objects::nonNull)
                    .mapToInt(Integer::intValue)
                    .summaryStatistics();
            long sent = sentByShuffle.getOrDefault(new Key(stage, shuffle), 0L);
            if (received.getCount() == partitions.get(shuffle) && received.getSum() < sent) {
                throw RondoException.retryable(
                        "io-failed",
                        "Spark's shuffle has delivered " + received.getSum() + " of the " + sent
                                + " segments of the stage " + StageKind.nameOf(stage)
                                + ", so nothing was committed. Check the executors' local disks, and run the job again.");
            }
            first += partitions.get(shuffle);
        }
    }
}
