package io.rondo.engine.executed.task;

import io.rondo.api.TaskContext;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;

/**
 * What a worker's {@link TaskContext} also offers to an integration whose task reads and counts by itself, as Hadoop's
 * do. {@link #progress} and {@link #report} are for any thread.
 */
public interface WorkerContext extends TaskContext {
    /** Makes an object that the attempts of a job share. */
    @FunctionalInterface
    interface Opener<T> {
        T open() throws IOException;
    }

    /** The attempt's number, from 0. */
    int attemptNumber();

    /** The bytes of {@code rondo.worker-memory} for each slot. Another attempt of the task may have more or fewer. */
    long memoryShare();

    /** How the name of a task process's working directory begins. */
    String PROCESS_DIRECTORY = ".process-";

    /** The job's directory on this worker, which is removed with the job. */
    Path jobDirectory() throws IOException;

    /** The job's one object of this class in this process. It is closed when the job is over, if the process lives on. */
    <T extends Closeable> T ofJob(Class<T> type, Opener<T> opener) throws IOException, InterruptedException;

    /** Lets reports of a failure ask for the input's position, on any thread; null gives that back to the engine. */
    void positionBy(Supplier<String> position);

    /** Shows how far the attempt is. Its counters count only while it runs. */
    void report(double fraction, Map<String, Long> counters);

    /** Adds counters under their full names, which may be longer than those of {@link #counter}. */
    void addCounters(Map<String, Long> counters);

    /** Clears an interrupt that the job's code has left on the task's thread. For a task that reads and writes by itself. */
    default void dropForeignInterrupt() {}

    /** Throws, and fails the attempt or warns its job, since the calling thread has emitted a record that nothing takes any more. */
    void refuseLateRecord();
}
