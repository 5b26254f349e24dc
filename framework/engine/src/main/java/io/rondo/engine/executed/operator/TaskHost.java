package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.TaskContext;
import io.rondo.engine.data.batch.BatchWriter;
import io.rondo.engine.data.shuffle.LookupTable;
import io.rondo.engine.executed.shuffle.Partition;
import io.rondo.engine.executed.table.Scatter;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.StepTypes;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * What an engine gives the operators of one attempt. Its methods are for the task's thread, unless they say otherwise. None has a
 * default: each host states what it does.
 */
public interface TaskHost {
    TaskContext context();

    BatchHost batchHost();

    /** Takes the task's chunks for a shuffle. */
    Scatter.Buckets send(Shuffle shuffle);

    /** The emitter of a shuffle's records as user code may get it: it refuses other threads, and keeps its first failure. */
    Emitter<Object, Object> guard(Shuffle shuffle, Emitter<Object, Object> encoding);

    /** Takes batches for the place to which such an emitter writes, with the same checks. */
    BatchWriter guard(Emitter<Object, Object> guarded, BatchWriter encoding, StepTypes types);

    /** Whether the task's records are views of their bytes, which its plan allows and does not demand. */
    boolean passesViews();

    /** Such an emitter for an output, in which the task leaves a file even if it emits nothing. */
    Emitter<Object, Object> write(int output) throws Exception;

    /**
     * Takes batches for an output whose emitter has been asked for, into the same file. Empty if the output takes only
     * single records.
     */
    Optional<BatchWriter> batches(int output);

    /** The task's partition of a shuffle. The host closes it. */
    Partition partition(Shuffle shuffle) throws Exception;

    /** The table of a lookup. */
    LookupTable table(Shuffle shuffle) throws Exception;

    /** Takes the choice of a planning task. */
    void chose(byte[] choice);

    /** What a planning stage has chosen that the task's stage awaits. */
    byte[] choice(Stage planning);

    /** The local copies of the files that were given with {@code --files}, by name. */
    Map<String, Path> files();

    /** Whether stateless steps may run on lent cores. */
    boolean lendsSteps();

    /** Says that each lent thread gets an instance of the user's, whose size nobody knows. */
    void copiesInstances();

    /** Defines the program once more, for the lent thread that calls this. */
    JobPlan defineAgain();

    /** Gives the lent thread that calls this the job's storages and limits. */
    void prepareLentThread();

    /** The records that mappers and reducers have written to named outputs. */
    long namedRecords();

    /** Throws for a record that comes after its step's {@code cleanup}, and sees to it that the job says so. For any thread. */
    void refuseLateRecord();

    /** Called after user code, which may have left its thread interrupted. */
    void dropForeignInterrupt();

    /** Adds to one of the engine's counters. */
    void count(String counter, long amount);
}
