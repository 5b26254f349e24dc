package io.rondo.worker.shuffle;

import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** Fetches the map outputs and choices of earlier stages for one attempt. For the attempt's thread. */
public interface ShuffleReader extends Closeable {
    /**
     * The segments that an attempt wants of one stage.
     *
     * @param tasks of the stage
     * @param segment the index of the segment in each task's map output
     * @param fromTask with {@code toTask}, the range of the tasks whose segments are wanted
     */
    record Wanted(AttemptId reader, int stage, int tasks, int segment, int fromTask, int toTask) {
        /** Those of all tasks. */
        public Wanted(AttemptId reader, int stage, int tasks, int segment) {
            this(reader, stage, tasks, segment, 0, tasks);
        }
    }

    /**
     * Returns the segments that are not empty, in the order of their tasks; none if the stage was skipped. Blocks until all
     * are there. They can be read until this reader is closed.
     *
     * @param progress called on the calling thread with the number of segments so far
     */
    List<SegmentSource> fetch(Wanted wanted, Consumer<Report> reports, IntConsumer progress)
            throws IOException, InterruptedException;

    /** The choice of a planning stage that is done. */
    byte[] choice(String job, int stage);

    /**
     * Reports the map outputs that a failed merge may be due to, so that their tasks run again. Returns their number.
     */
    int reportDamagedOutputs(AttemptId reader, Consumer<Report> reports);
}
