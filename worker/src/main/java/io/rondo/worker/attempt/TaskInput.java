package io.rondo.worker.attempt;

import io.rondo.engine.executed.task.Pipeline;
import java.util.Map;

/** Gives a task's records to its pipeline. */
interface TaskInput {
    /** Gives all records. Wraps the failures of user code, see {@link TaskAttempt#failure}. */
    void feed(Pipeline pipeline) throws Exception;

    /** Adds the counters of what was read so far. */
    void count(Map<String, Long> counters);
}
