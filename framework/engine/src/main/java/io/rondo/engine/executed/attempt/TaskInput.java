package io.rondo.engine.executed.attempt;

import io.rondo.engine.executed.operator.SourceOperator;
import java.util.Map;

/** Gives a task's records to its first operator. */
interface TaskInput {
    /** Gives all records. Wraps the failures of user code, see {@link TaskAttempt#failure}. */
    void feed(SourceOperator first) throws Exception;

    /** Adds the counters of what was read so far. */
    void count(Map<String, Long> counters);
}
