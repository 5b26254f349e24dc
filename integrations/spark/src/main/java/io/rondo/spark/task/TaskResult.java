package io.rondo.spark.task;

import io.rondo.base.wire.Wire;
import io.rondo.jobmaster.client.protocol.TaskManifest;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.util.Map;

/**
 * What the driver learns of an attempt that has succeeded.
 *
 * @param manifest null unless the stage writes to outputs
 * @param shown the table of {@code Dataset.show}; empty for other stages
 * @param sharesObjects whether the program has shared objects in the attempt's executor
 */
public record TaskResult(
        Report report, TaskManifest manifest, String shown, SegmentCounts segments, boolean sharesObjects) {
    public static final Wire<TaskResult> WIRE = Wire.of(TaskResult.class);

    public Map<String, Long> counters() {
        if (report instanceof Report.MapDone done) {
            return done.counters();
        }
        return report instanceof Report.Prepared prepared ? prepared.counters() : Map.of();
    }

    /** Of the map output; 0 without one. */
    public int digest() {
        return report instanceof Report.MapDone done ? done.digest() : 0;
    }
}
