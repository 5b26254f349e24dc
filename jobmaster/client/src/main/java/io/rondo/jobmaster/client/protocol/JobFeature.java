package io.rondo.jobmaster.client.protocol;

import io.rondo.base.wire.Since;

/**
 * Something in a job that an earlier release would misread. A submission that names one has its feature level: no
 * master accepts it before that level is finalised, and no worker without the level gets to read it. Add new ones last.
 */
public enum JobFeature {
    /** An input or an output is in a bucket. */
    @Since(4)
    BUCKETS,

    /** An input is incremental, so the job's first task checks and writes a position. */
    @Since(4)
    POSITIONS,

    /** The job replaces an output that it reads, so its tasks check that no other job has written to that. */
    @Since(4)
    REPLACED_INPUTS,
    /** The job is one of Hadoop's, whose program and raw shuffle an earlier worker lacks. */
    @Since(4)
    HADOOP_JOBS,
    /** Each attempt needs a process of its own. */
    @Since(4)
    JVM_PER_TASK,

    /** The job has {@link TaskRequests}, which an earlier master or worker would ignore. */
    @Since(5)
    TASK_REQUESTS,
    /** An output is one file, which an earlier worker would publish as a directory. */
    @Since(5)
    SINGLE_FILES,

    /** Clients of 0.7.0 send this with every job. The master drops it, so that the job needs no finalised level. */
    @Since(6)
    STATED_LEVEL,

    /** No job has this. A worker's poll names it, so that a master which would give it tasks of a lower level refuses it. */
    @Since(9)
    EXACT_LEVEL
}
