package io.rondo.engine.executed.resources;

import java.nio.file.Path;

/**
 * What an attempt has for the rows of one shuffle.
 *
 * @param memoryBytes the memory that a sort or a merge may use even if the share grants nothing
 * @param scratch the directory for rows that do not fit into memory
 * @param share grants further memory
 * @param progress is called now and then during long work, and throws if the attempt was cancelled
 */
public record DataSettings(
        long memoryBytes, Path scratch, WorkerMemory.Share share, AttemptTimer timer, Runnable progress) {
    /** The memory of an open run: a block, and its rows as columns. */
    private static final int OPEN_RUN = 512 << 10;

    /** With more open files, seeking between them costs more than a second pass. */
    private static final int MAX_FAN_IN = 256;

    private static final int MIN_FAN_IN = 8;

    /** How many segments may be open at once. */
    public int fanIn() {
        return (int) Math.max(MIN_FAN_IN, Math.min(MAX_FAN_IN, memoryBytes / OPEN_RUN));
    }
}
