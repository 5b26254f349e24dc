package io.rondo.jobmaster.client.protocol;

import io.rondo.base.text.Quantities;
import java.util.Map;
import java.util.Optional;

/**
 * The heap of an attempt's process, which other attempts may share. For a stage, the sizes are the largest and the time
 * is the sum.
 *
 * @param usedBytes including garbage
 * @param gcMillis the time of the collections since the attempt began
 */
public record HeapUse(long usedBytes, long maxBytes, long gcMillis) {
    static final String PREFIX = "rondo.jvm-";
    private static final String USED = PREFIX + "heap-used-bytes";
    private static final String MAX = PREFIX + "heap-max-bytes";
    private static final String GC = PREFIX + "gc-ms";

    /** Empty if the counters of an attempt or a stage do not have it. */
    public static Optional<HeapUse> in(Map<String, Long> counters) {
        return Optional.ofNullable(counters.get(MAX))
                .map(max -> new HeapUse(counters.getOrDefault(USED, 0L), max, counters.getOrDefault(GC, 0L)));
    }

    /** Whether a stage has the largest value of this counter, and not the sum. */
    public static boolean isSize(String counter) {
        return counter.equals(USED) || counter.equals(MAX);
    }

    public Map<String, Long> counters() {
        return Map.of(USED, usedBytes, MAX, maxBytes, GC, gcMillis);
    }

    /** Such as {@code heap 310 MiB of 2 GiB, garbage collection 1.2 s}. */
    public String text() {
        return "heap " + Quantities.bytes(usedBytes) + " of " + Quantities.bytes(maxBytes) + ", garbage collection "
                + Quantities.duration(gcMillis);
    }
}
