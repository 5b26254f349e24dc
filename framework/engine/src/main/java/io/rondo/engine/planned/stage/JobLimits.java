package io.rondo.engine.planned.stage;

/** The limits that a master puts on a job. The planner applies them on every engine, so that all refuse the same jobs. */
public final class JobLimits {
    /** A job's stages are journaled with its submission. */
    public static final int MAX_STAGES = 500;

    /** Limit for a job's maps and for its reduces, since the master keeps each task in memory. */
    public static final int MAX_TASKS = 1_000_000;

    /** The choice of a planning task must fit into an entry of the journal. */
    public static final int MAX_CHOICE_BYTES = 40_000;

    private JobLimits() {}

    /** The part of a task process's heap that is for tables, sorts and buffers, unless a setting gives their memory. */
    public static final double DATA_SHARE_OF_HEAP = 0.4;
}
