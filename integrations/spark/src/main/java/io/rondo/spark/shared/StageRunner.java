package io.rondo.spark.shared;

import java.util.Iterator;
import java.util.Optional;
import org.apache.spark.TaskContext;
import scala.Tuple2;

/** Runs the tasks of an executor. Thread-safe. */
public interface StageRunner {
    /** What a task can read of earlier stages. */
    interface Inputs {
        /** The blocks of one segment of all map outputs of a stage, in any order. Empty if the stage has not run. */
        Optional<Iterator<Tuple2<Integer, byte[]>>> blocks(int stage, int segment);
    }

    /**
     * Runs a task to its end.
     *
     * @return the blocks of its map output, each with the index of its segment
     * @throws TaskFailed if the attempt has failed
     */
    Iterator<Tuple2<Integer, byte[]>> run(StageWork work, int task, Inputs inputs, TaskContext context);
}
