package io.rondo.jobmaster.client.protocol;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the tasks of a stage did. A task's time counts from when its inputs were complete, so that a reduce which has
 * started early is not taken for a slow one.
 *
 * @param span the milliseconds in which it had an attempt at work
 * @param ended when the last attempt ended, or now, in ms since 1970; 0 before the first
 * @param finished the number of finished tasks, which the spreads and the counters are about
 * @param bytes of the tasks' input
 * @param records of the tasks' input
 * @param counters the sums of the engine's counters; but see {@link HeapUse}
 * @param longest the finished or running task that has taken most time
 * @param slowest the worker that was slowest for its input, if workers can be compared
 * @param wasted the number of failed and lost attempts, and of those whose output had to be made again
 * @param wastedMillis their time together
 * @param largest the finished or running task that has received most records; empty for maps
 */
public record StageProfile(
        int number,
        long span,
        long ended,
        int finished,
        Spread millis,
        Spread bytes,
        Spread records,
        Map<String, Long> counters,
        Optional<LongestTask> longest,
        Optional<WorkerPace> slowest,
        int wasted,
        long wastedMillis,
        Optional<LargestTask> largest) {
    /**
     * How a quantity is spread over tasks.
     *
     * @param high the 95th percentile
     * @param tasksPerPeak how many neighbouring tasks each peak stands for
     * @param peaks the highest value of each such group, in the order of the tasks
     */
    public record Spread(long sum, long min, long median, long high, long max, int tasksPerPeak, List<Long> peaks) {}

    /** The time and the input of a task, so far if it runs. */
    public record LongestTask(
            AttemptId attempt, String worker, boolean running, long millis, long bytes, long records) {}

    /**
     * The records that a task has received, of both sides of a join, beside those of its stage's other finished tasks.
     *
     * @param workMillis without its start and its fetching, which may have waited for others
     * @param othersRecords in sum
     * @param othersWithRecords the number of those that have received any
     */
    public record LargestTask(
            AttemptId attempt,
            boolean running,
            long workMillis,
            long records,
            long othersRecords,
            int othersWithRecords,
            Optional<FrequentKey> key) {}

    /**
     * A worker beside the others.
     *
     * @param medianMillis of its attempts
     * @param expectedMillis what the other workers take for as much input
     * @param busyMillis the time of its attempts together
     */
    public record WorkerPace(String worker, int attempts, long medianMillis, long expectedMillis, long busyMillis) {
        /** How many times as long as expected its attempts take. */
        public double slowdown() {
            return (double) medianMillis / Math.max(1, expectedMillis);
        }
    }

    public String name() {
        return StageKind.nameOf(number);
    }

    public long counter(String name) {
        return counters.getOrDefault(name, 0L);
    }
}
