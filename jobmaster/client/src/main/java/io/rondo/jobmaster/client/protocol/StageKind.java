package io.rondo.jobmaster.client.protocol;

import io.rondo.engine.planned.physical.TaskNames;

/**
 * What the tasks of a stage do. A stage's number encodes its kind and its place among the job's stages of that kind, so
 * that an attempt's id alone tells the kind. Numbers say nothing about the order in which stages run.
 */
public enum StageKind {
    /** Each task reads a split of a source. */
    MAP,
    /** Each task reads a partition of one or more shuffles. */
    REDUCE,
    /** Commit work for outputs outside of Rondo's store. A job has one such stage. */
    OUTPUT,
    /** One task reads the samples or sizes that other tasks have left, and makes a {@link Choice} for later stages. */
    PLAN;

    /** Stored numbers depend on this length, so no kind can be added. */
    private static final StageKind[] ALL = values();

    /** The number of a job's first stage of this kind. */
    public int stage() {
        return stage(0);
    }

    /** @param index counts the job's stages of this kind from 0 */
    public int stage(int index) {
        return index * ALL.length + ordinal();
    }

    /** The kind of the stage with this number. Throws an IllegalArgumentException if no job has such a stage. */
    public static StageKind of(int stage) {
        if (stage < 0 || stage >= StageSpec.MAX_STAGES * ALL.length) {
            throw new IllegalArgumentException("a job has no stage " + stage);
        }
        return ALL[stage % ALL.length];
    }

    /** The name of the stage with this number: {@code map}, {@code map2}, {@code reduce}, {@code reduce2}. */
    public static String nameOf(int stage) {
        return TaskNames.stage(of(stage), stage / ALL.length);
    }
}
