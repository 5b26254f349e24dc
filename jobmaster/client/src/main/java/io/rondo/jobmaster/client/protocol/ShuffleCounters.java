package io.rondo.jobmaster.client.protocol;

import java.util.Map;
import java.util.TreeMap;

/**
 * Names the counters of what a task has sent to each of its stage's shuffles, after folding: {@code
 * rondo.shuffle-1-records}, {@code rondo.shuffle-2-records} and so on.
 */
public final class ShuffleCounters {
    /** Later shuffles of a stage are not counted, since the engine's counters are limited in number. */
    public static final int MAX_SHUFFLES = 8;

    static final String PREFIX = "rondo.shuffle-";

    /** The records of a join's other side that a task has received. They are not among its input records. */
    public static final String JOINED_RECORDS = PREFIX + "joined-records";

    private ShuffleCounters() {}

    /** @param shuffle counts the stage's shuffles from 0 */
    public static String records(int shuffle) {
        return PREFIX + (shuffle + 1) + "-records";
    }

    /** @param shuffle counts the stage's shuffles from 0 */
    public static String bytes(int shuffle) {
        return PREFIX + (shuffle + 1) + "-bytes";
    }

    /** Whether a counter serves only to find and name skew. There are fourteen such names. */
    public static boolean isOfSkew(String name) {
        return name.equals(JOINED_RECORDS) || FrequentKey.isPart(name);
    }

    /** The totals of a job without these counters and those of steps and heaps, whose sums over several stages mean nothing. */
    public static Map<String, Long> without(Map<String, Long> totals) {
        Map<String, Long> others = new TreeMap<>(totals);
        others.keySet()
                .removeIf(name ->
                        name.startsWith(PREFIX) || name.startsWith(StepRows.PREFIX) || name.startsWith(HeapUse.PREFIX));
        return others;
    }
}
