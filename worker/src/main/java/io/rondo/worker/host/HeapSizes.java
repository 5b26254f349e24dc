package io.rondo.worker.host;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.jobmaster.client.protocol.TaskMemory;
import java.lang.management.ManagementFactory;

/**
 * Derives the heaps of task processes from a worker's settings and its machine. All sizes are in bytes.
 *
 * @param taskHeap {@code rondo.task-heap}; 0 for the default
 * @param engine {@code rondo.worker-memory}; 0 for the default
 * @param machine the worker's part of the machine's memory
 * @param workerHeap the worker's own heap, which is the least default for a process with all slots
 */
public record HeapSizes(long taskHeap, long engine, long machine, long workerHeap) {
    /** Followed by a size, this option of the JVM tells a worker that shares its machine how much of the memory is its own. */
    public static final String MACHINE_OPTION = "-Dio.rondo.machine-memory=";

    /** The rest is for the worker, for what JVMs need beside their heaps, and for the page cache. */
    private static final double MACHINE_SHARE = 0.75;

    private static final long AMPLE_PER_TASK = 2L << 30;

    private static final long LEAST_PER_TASK = 256L << 20;

    /** A default heap leaves room for this many wide jobs at once, or for one less on a small machine. */
    private static final int JOBS_AT_ONCE = 4;

    static HeapSizes of(Settings settings) {
        return new HeapSizes(
                settings.bytes(SettingKey.TASK_HEAP),
                settings.bytes(SettingKey.WORKER_MEMORY),
                new HeapOptions(ManagementFactory.getRuntimeMXBean().getInputArguments())
                        .machine()
                        .orElseGet(TaskJvm::machineBytes),
                Runtime.getRuntime().maxMemory());
    }

    HeapSizes sharedBy(int workers) {
        return new HeapSizes(taskHeap, engine, machine / workers, workerHeap / workers);
    }

    /** @param options the worker's; a job's own do not enlarge its heap, or they would get around its queue's limit */
    TaskMemory memory(int slots, UserOptions options) {
        long total = (long) (machine * MACHINE_SHARE);
        long least = Math.min(AMPLE_PER_TASK, total / (JOBS_AT_ONCE - 1));
        long usual = Math.max(workerHeap, Math.min(total / JOBS_AT_ONCE, slots * AMPLE_PER_TASK));
        long shared = options.taskHeap(taskHeap > 0 ? taskHeap : Math.max(least, usual));
        long single = options.taskHeap(taskHeap > 0 ? taskHeap : Math.max(least, Math.min(usual, total / slots)));
        long slot = options.taskHeap(taskHeap > 0 ? taskHeap : Math.max(LEAST_PER_TASK, total / slots));
        long mostForEngine = (long) (shared * TaskMemory.ENGINE_SHARE);
        return new TaskMemory(
                Math.max(total, shared),
                shared,
                single,
                engine > 0 ? Math.min(engine, mostForEngine) : mostForEngine,
                slot);
    }
}
