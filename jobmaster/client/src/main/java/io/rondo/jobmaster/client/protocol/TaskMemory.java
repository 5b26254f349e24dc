package io.rondo.jobmaster.client.protocol;

import io.rondo.engine.planned.stage.JobLimits;

/**
 * The memory that a worker has for tasks, in bytes. The master admits tasks and the worker sizes their processes by
 * these same rules.
 *
 * @param total for the heaps of all task processes; 0 if tasks run in the worker's own heap
 * @param sharedHeap of a process that runs a job's tasks in all slots, unless the job asks for more
 * @param singleHeap the same for a process that runs one attempt
 * @param engine the part of {@code sharedHeap} for the engine's tables, sorts and buffers
 */
public record TaskMemory(long total, long sharedHeap, long singleHeap, long engine) {
    /** The part of a heap that the engine uses by default. */
    public static final double ENGINE_SHARE = JobLimits.DATA_SHARE_OF_HEAP;

    /**
     * The size of one task process.
     *
     * @param tasks how many may run in it at once
     */
    public record ProcessSize(long heap, long engine, int tasks) {
        public long enginePerTask() {
            return engine / Math.max(1, tasks);
        }
    }

    /** Whether the worker has room for one task. Hadoop's jobs ask for the memory of YARN's machines, and take less. */
    public boolean suffices(TaskRequests asked) {
        return total == 0 || asked.memory() <= total || asked.settings().containsKey(JobSubmission.HADOOP_JOB);
    }

    /**
     * What the worker offers, raised to what the job asks for, as far as the total allows.
     *
     * @param single whether the process runs only one attempt
     */
    public ProcessSize processFor(TaskRequests asked, int slots, boolean single) {
        ProcessSize offered = single
                ? new ProcessSize(singleHeap, engine / Math.max(1, slots), 1)
                : new ProcessSize(sharedHeap, engine, slots);
        long each = Math.min(asked.memory(), total);
        int tasks = each == 0 ? offered.tasks() : (int) Math.min(offered.tasks(), total / each);
        long heap = each * tasks;
        return heap > offered.heap()
                ? new ProcessSize(heap, (long) (heap * ENGINE_SHARE), tasks)
                : new ProcessSize(offered.heap(), offered.engine(), tasks);
    }
}
