package io.rondo.engine.executed.attempt;

import io.rondo.api.Emitter;
import io.rondo.engine.data.batch.BatchWriter;
import io.rondo.engine.executed.io.TaskOutputs;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.task.Driver;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.recorded.graph.JobPlan;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * What differs between the engines that run a {@link TaskAttempt}: where the results of earlier stages lie, and where its
 * own go. Its methods are called on the attempt's thread, unless they say otherwise.
 */
public interface AttemptHost {
    /**
     * One segment of each of a range of a stage's tasks, in their order, or none if the stage was skipped. Blocks until all are
     * there.
     *
     * @param segment its index in each task's map output
     * @param progress is given the number of segments so far
     */
    List<SegmentSource> fetch(Stage sender, int fromTask, int toTask, int segment, IntConsumer progress)
            throws IOException, InterruptedException;

    /** The choice of a planning stage that is done. */
    byte[] choice(Stage planning);

    /** The name of a stage in messages. */
    String label(Stage stage);

    /** The attempt's memory. */
    WorkerMemory.Share memory();

    /** The memory of the attempt's map output, which may outlast the attempt. */
    WorkerMemory.Share outputMemory();

    /** As {@link TaskOutputs#open}. */
    Emitter<Object, Object> open(int output) throws IOException;

    /** As {@link TaskOutputs#batches}. */
    Optional<BatchWriter> batches(int output);

    /** As {@link TaskOutputs#named}. */
    Emitter<Object, Object> named(String output);

    /** Defines the program once more. For any thread. */
    JobPlan defineAgain();

    /** Called once the attempt has its input, before any mapper or reducer is made. Returns when it may go on. */
    void awaitTurn() throws InterruptedException;

    /** Sees each chunk or sorted batch of the attempt's partition of a shuffle. */
    Consumer<Object> watcher(Shuffle shuffle);

    /** Called when the operators have been made. */
    void running(Driver driver);

    /** Called when a step has opened that needs an instance of the user's for each lent thread. */
    void copiesInstances();

    /** Called on any thread that has added an object to the heap which all attempts of the job share. */
    void madeSharedObject();

    /** Whether user code gets each view as a {@link BorrowedView}, which costs a copy. */
    boolean overwritesViews();

    /** Whether it compares the results of a task's attempts, and so need not refuse one that meets the static state of another. */
    default boolean comparesAttempts() {
        return false;
    }
}
