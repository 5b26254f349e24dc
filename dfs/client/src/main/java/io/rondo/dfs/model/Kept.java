package io.rondo.dfs.model;

import io.rondo.base.wire.Since;

/**
 * Which of the files in an output directory a job keeps beside its own. A partition is the files that lie directly in
 * one directory, so the directories below it are other partitions.
 */
public enum Kept {
    /** The directory is new, or is replaced as a whole. */
    NONE,

    @Since(4)
    ALL,

    /** Those of the partitions to which the job writes no file. */
    @Since(4)
    OTHER_PARTITIONS;

    /** For a component that data of earlier versions lacks. */
    public static Kept orNone(Kept stored) {
        return stored == null ? NONE : stored;
    }

    /** Whether the job adds to the directory. */
    public boolean any() {
        return this != NONE;
    }
}
