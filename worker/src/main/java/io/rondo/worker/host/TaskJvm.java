package io.rondo.worker.host;

import com.sun.management.OperatingSystemMXBean;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.Quantities;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.TaskRequests;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The heap and the options of one process for a job's tasks: what the worker offers, raised to what the job asks for.
 *
 * @param engineBytes the part of the heap for the engine's tables, segments and buffers
 * @param hasOwnOptions whether some of the user's options are the job's
 */
record TaskJvm(long heapBytes, long engineBytes, UserOptions user, boolean hasOwnOptions) {
    private static final double ENGINE_SHARE = 0.4;

    /** A heap that took more of the machine would be ended by the kernel before its collector felt any need. */
    private static final double MACHINE_SHARE = 0.75;

    /**
     * Throws RESOURCE {@code too-much-memory} if this machine is too small for one task.
     *
     * @param workerMemory the worker's {@code rondo.worker-memory}
     * @param alone the only attempt that the process will run, if so
     */
    static TaskJvm of(TaskRequests asked, TaskProcesses how, long workerMemory, int slots, Optional<AttemptId> alone) {
        List<String> own = asked.javaOptions(
                alone.filter(id -> id.kind() == StageKind.REDUCE).isPresent());
        UserOptions user = new UserOptions(System.getenv(), how.users().isEmpty(), own);
        // A job's own options do not enlarge the heap, or they would get around its queue's limit.
        long offeredHeap = new UserOptions(System.getenv(), how.users().isEmpty(), List.of()).taskHeap(how.heapBytes());
        long engine = Math.min(workerMemory, (long) (offeredHeap * ENGINE_SHARE)) / (alone.isPresent() ? slots : 1);
        // A site's files ask for the memory of YARN's machines, whatever a job needs.
        long each = asked.settings().containsKey(JobSubmission.HADOOP_JOB)
                ? Math.min(asked.memory(), (long) (machineBytes() * MACHINE_SHARE))
                : asked.memory();
        long heap = each == 0 ? 0 : heapFor(each, alone.isPresent() ? 1 : slots, machineBytes());
        return heap > offeredHeap
                ? new TaskJvm(heap, (long) (heap * ENGINE_SHARE), user, !own.isEmpty())
                : new TaskJvm(offeredHeap, engine, user, !own.isEmpty());
    }

    static long heapFor(long each, int tasks, long machineBytes) {
        long most = (long) (machineBytes * MACHINE_SHARE);
        if (each > most) {
            throw new RondoException(
                    ErrorKind.RESOURCE,
                    "too-much-memory",
                    "The job asks for " + Quantities.bytes(each) + " for each task, and this worker's machine can give "
                            + Quantities.bytes(most) + ". Lower rondo.task-memory.");
        }
        return Math.min(most, each * tasks);
    }

    /** In a container, its limit. */
    static long machineBytes() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    }

    /** Returns the options for the command line, with these flags among Rondo's. */
    List<String> options(List<String> further) {
        List<String> flags = new ArrayList<>(JvmFlags.forHeapOf(heapBytes >> 20));
        flags.addAll(JvmFlags.ofEveryChild());
        flags.addAll(further);
        return user.over(flags, heapBytes);
    }
}
