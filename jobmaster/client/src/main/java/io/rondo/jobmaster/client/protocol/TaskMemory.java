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
 * @param slotHeap what each task adds to the heap of a job with fewer tasks than slots; 0 if the worker sizes every
 *     process for all slots
 */
public record TaskMemory(long total, long sharedHeap, long singleHeap, long engine, long slotHeap) {
    /** The part of a heap that the engine uses by default. */
    public static final double ENGINE_SHARE = JobLimits.DATA_SHARE_OF_HEAP;

    /** The width of a process that is sized for all slots of its worker. */
    public static final int ALL_SLOTS = 0;

    /** The memory of a worker that sizes every process for all slots. */
    public TaskMemory(long total, long sharedHeap, long singleHeap, long engine) {
        this(total, sharedHeap, singleHeap, engine, 0);
    }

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

    /**
     * The process that a job's tasks share. It is never larger than the one for all slots.
     *
     * @param width the most tasks that the job runs at once, or {@link #ALL_SLOTS}
     */
    public ProcessSize sharedProcessFor(TaskRequests asked, int slots, int width) {
        ProcessSize full = processFor(asked, slots, false);
        if (slotHeap == 0 || width == ALL_SLOTS || width >= full.tasks()) {
            return full;
        }
        // Only a job of the same size takes over a warm process, so default widths are rounded up to powers of two.
        int tasks = asked.memory() > 0 ? width : Integer.highestOneBit(2 * width - 1);
        long offered = Math.min(sharedHeap, slotHeap * tasks);
        long heap = Math.max(offered, asked.memory() * tasks);
        return heap < full.heap()
                ? new ProcessSize(heap, Math.min(full.engine(), (long) (heap * ENGINE_SHARE)), tasks)
                : full;
    }
}
