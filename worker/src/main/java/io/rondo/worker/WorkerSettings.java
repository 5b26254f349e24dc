package io.rondo.worker;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.rpc.Address;
import io.rondo.jobmaster.client.protocol.TaskMemory;
import io.rondo.worker.host.TaskProcesses;
import io.rondo.worker.host.TaskUsers;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Settings of one worker.
 *
 * @param memoryBytes for all slots together, of tasks in the worker's own process
 * @param scratch the directory for map outputs and spills
 * @param processes how to start processes for users' code; empty to run it in the worker's process
 * @param processesOnRequest whether only the jobs that ask for a JVM for each task get processes
 * @param keepsLogs whether what tasks print in the worker's process is kept with their attempts
 */
public record WorkerSettings(
        String id,
        String host,
        Address bulkBind,
        Path scratch,
        int slots,
        long memoryBytes,
        Optional<TaskProcesses> processes,
        boolean processesOnRequest,
        boolean keepsLogs) {

    /** @param sharing number of workers that share this process's memory and processors */
    public static WorkerSettings of(
            Settings settings, String name, Path scratch, Address bulkBind, String host, int sharing) {
        long memory = settings.bytes(SettingKey.WORKER_MEMORY);
        if (memory == 0) {
            memory = (long) (Runtime.getRuntime().maxMemory() * TaskMemory.ENGINE_SHARE) / sharing;
        }
        String id = name + "-" + Long.toString(System.nanoTime() & 0xFFFFFFL, 36);
        return new WorkerSettings(id, host, bulkBind, scratch, slots(settings, sharing), memory);
    }

    /**
     * Number of slots of each of several workers on this machine. Unless {@code rondo.slots} is set, they share the
     * processors.
     */
    public static int slots(Settings settings, int workers) {
        int slots = settings.number(SettingKey.SLOTS);
        return slots > 0 ? slots : Math.max(1, Runtime.getRuntime().availableProcessors() / workers);
    }

    /** Settings of a worker that runs users' code in its own process. */
    public WorkerSettings(String id, String host, Address bulkBind, Path scratch, int slots, long memoryBytes) {
        this(id, host, bulkBind, scratch, slots, memoryBytes, Optional.empty(), true, true);
    }

    TaskMemory taskMemory() {
        long heap = Runtime.getRuntime().maxMemory();
        return processesOnRequest
                ? new TaskMemory(0, heap, heap, memoryBytes)
                : processes.orElseThrow().memory(slots);
    }

    Optional<TaskUsers> taskUsers() {
        return processes.flatMap(TaskProcesses::users);
    }

    /** The same settings with another scratch directory. */
    WorkerSettings in(Path directory) {
        return new WorkerSettings(
                id, host, bulkBind, directory, slots, memoryBytes, processes, processesOnRequest, keepsLogs);
    }

    /** The same settings, with a separate process for each job. */
    public WorkerSettings with(TaskProcesses taskProcesses) {
        return new WorkerSettings(
                id, host, bulkBind, scratch, slots, memoryBytes, Optional.of(taskProcesses), false, keepsLogs);
    }

    /** The same settings, with processes for the jobs that ask for a JVM for each task. */
    public WorkerSettings withOnRequest(TaskProcesses taskProcesses) {
        return new WorkerSettings(
                id, host, bulkBind, scratch, slots, memoryBytes, Optional.of(taskProcesses), true, keepsLogs);
    }

    /** The same settings, with or without logs of attempts. */
    public WorkerSettings keepingLogs(boolean keeps) {
        return new WorkerSettings(
                id, host, bulkBind, scratch, slots, memoryBytes, processes, processesOnRequest, keeps);
    }
}
