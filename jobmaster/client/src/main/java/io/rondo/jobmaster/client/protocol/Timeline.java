package io.rondo.jobmaster.client.protocol;

import java.util.Collections;
import java.util.List;

/**
 * A job's attempts over time, which is cut into {@link #INTERVALS} equal intervals.
 *
 * @param running the mean number of attempts at work in each interval
 * @param waiting the mean number of tasks whose inputs were complete and that had no attempt yet
 * @param lanes by worker; of very many workers the slowest ones and those that ended last
 * @param workers the number of all workers that had an attempt
 * @param attempts all attempts if they are few, else some of the unusual ones; without details
 * @param allAttempts the number of all attempts
 */
public record Timeline(
        List<Double> running,
        List<Double> waiting,
        List<Lane> lanes,
        int workers,
        List<AttemptRun> attempts,
        int allAttempts) {
    public static final int INTERVALS = 200;

    /**
     * The attempts of one worker.
     *
     * @param running the mean number of its attempts in each interval
     * @param stages the number of a stage that it ran in each interval
     */
    public record Lane(String worker, int attempts, List<Double> running, List<Integer> stages) {}

    /** The most attempts that were at work during an interval; at least 1. */
    public double peak() {
        return Math.max(1, Collections.max(running));
    }
}
