package io.rondo.jobmaster.client.protocol;

import io.rondo.engine.recorded.CounterNames;
import java.util.Map;

/**
 * Where and when an attempt ran, how it ended and what it did. Times are in ms since 1970 by the master's clock.
 *
 * @param speculative whether it began while an earlier attempt of its task ran
 * @param started when it was assigned
 * @param ended the present time if it runs
 * @param message why it ended without success, else empty
 * @param counters the last report of a running attempt, or the result of a task's last successful one; else empty
 */
public record AttemptRun(
        AttemptId id,
        String worker,
        Outcome outcome,
        boolean speculative,
        long started,
        long ended,
        String message,
        Map<String, Long> counters) {
    /** The counter of the files whose beginning a map has read. */
    public static final String INPUT_FILES = CounterNames.INPUT_FILES;

    /** The counter of the scratch files that were written because memory was too small. */
    public static final String SPILLS = CounterNames.SPILLS;

    /** The counter of the bytes in these files. */
    public static final String SPILLED_BYTES = CounterNames.SPILLED_BYTES;

    /** What has become of an attempt. */
    public enum Outcome {
        RUNNING,
        SUCCEEDED,
        FAILED,
        /** Its worker was lost, or it ended through no fault of its own. */
        LOST,
        CANCELLED,
        /** It had succeeded, but its map output is lost. */
        OUTPUT_LOST;

        /** Whether the attempt ran to its end. */
        public boolean finished() {
            return this == SUCCEEDED || this == OUTPUT_LOST;
        }
    }

    /** How long it ran; 0 if the clock was set back meanwhile. */
    public long millis() {
        return Math.max(0, ended - started);
    }

    /** Whether it is speculative, or has ended without a result that counts. */
    public boolean unusual() {
        return speculative || (outcome != Outcome.SUCCEEDED && outcome != Outcome.RUNNING);
    }

    public long inputBytes() {
        return counter(id.kind() == StageKind.MAP ? "rondo.map-input-bytes" : "rondo.reduce-input-bytes");
    }

    public long inputRecords() {
        return counter(id.kind() == StageKind.MAP ? "rondo.map-input-records" : "rondo.reduce-input-records");
    }

    /** The value of one of the engine's counters; 0 if it is missing. */
    public long counter(String name) {
        return Math.max(0, counters.getOrDefault(name, 0L));
    }

    /** The form for long lists. */
    public AttemptRun withoutDetails() {
        return new AttemptRun(id, worker, outcome, speculative, started, ended, "", Map.of());
    }
}
