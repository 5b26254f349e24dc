package io.rondo.api.io;

import java.util.List;

/**
 * Reads records from a system other than files. The program makes it anew wherever it is defined, so it may hold
 * anything; only splits travel. Making it should be cheap, and open nothing.
 *
 * <p>An {@link io.rondo.api.IllegalPlan} from it or its readers ends the job at once, with its message. After any other
 * exception the task is repeated, on another worker if there is one.
 *
 * @param <S> the parts that it is cut into
 */
public interface Source<K, V, S extends Split> extends Origin<K, V> {
    /**
     * Cuts the input; each split becomes a task. Called on the client before the job exists, so any exception refuses
     * the job. Splits should pin what they name, so that reading them later gives the same records or fails.
     *
     * @param length the wanted length of a split in bytes, from {@code rondo.split-size}
     */
    List<S> splits(long length) throws Exception;

    /**
     * Reads a split. Called in each attempt, and on the client where a sample is needed: any number of times, also on
     * two machines at once. Each call must give the same records in the same order.
     */
    RecordReader<K, V> open(S split) throws Exception;
}
