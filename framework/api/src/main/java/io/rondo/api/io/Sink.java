package io.rondo.api.io;

import java.util.List;

/**
 * Writes records to a system other than files, and takes part in the job's commit: all outputs of a job are published,
 * or none. The program makes it anew wherever it is defined. Making it should be cheap, and open nothing.
 *
 * <p>An {@link io.rondo.api.IllegalPlan} from {@link #open} or a writer ends the job at once, with its message. After
 * any other exception the task is repeated.
 */
public interface Sink<K, V> extends Destination<K, V> {
    /**
     * Looks for reasons to refuse the job, and changes nothing. Called on the client before the job exists, so any
     * exception refuses it, as a mistake of the user. The committer must not rely on it, since the destination may change
     * afterwards.
     *
     * @param inputs all that the job reads
     */
    default void check(List<Origin<?, ?>> inputs) throws Exception {}

    /**
     * Begins to write. Called once in each attempt; for a named output, only at its first record. Two attempts of one
     * task may write at the same time, and a task may run again after it has prepared.
     */
    SinkWriter<K, V> open(Attempt attempt) throws Exception;

    /**
     * Makes a committer for one step of a job's commit. Called in a task process, never in a daemon.
     *
     * @param job as in {@link Attempt#job}
     * @param call greater than that of each earlier committer of this sink and job, whose step may still be running
     */
    Committer committer(String job, long call) throws Exception;
}
