package io.rondo.worker.host;

import com.sun.management.OperatingSystemMXBean;
import io.rondo.base.config.JvmDefaults;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.Quantities;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.TaskMemory;
import io.rondo.jobmaster.client.protocol.TaskRequests;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import io.rondo.plan.format.RecordLimit;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.TimeZone;

/**
 * The size and the options of one process for a job's tasks.
 *
 * @param hasOwnOptions whether some of the user's options are the job's
 * @param fullHeap the bytes of heap that the job gets after a failure
 */
record TaskJvm(TaskMemory.ProcessSize size, UserOptions user, boolean hasOwnOptions, long fullHeap) {
    /** All tasks stop for each collection, so more tasks must not make collections more frequent. */
    private static final long YOUNG_MEGABYTES_PER_TASK = 96;

    /** Room for tables and sorts, as without a cluster. A heap grows only by full collections, and shrinks between jobs. */
    private static final long INITIAL_MEGABYTES_PER_TASK = 512;

    TaskJvm(TaskMemory.ProcessSize size, UserOptions user, boolean hasOwnOptions) {
        this(size, user, hasOwnOptions, size.heap());
    }

    /**
     * Throws RESOURCE {@code too-much-memory} if this worker is too small for the task.
     *
     * @param single whether the process will run only this attempt
     */
    static TaskJvm of(
            TaskRequests asked,
            TaskProcesses how,
            TaskMemory memory,
            int slots,
            Assignment assignment,
            boolean single) {
        StageKind kind = assignment.attempt().kind();
        if (kind != StageKind.OUTPUT && !memory.suffices(asked)) {
            throw new RondoException(
                    ErrorKind.RESOURCE,
                    "too-much-memory",
                    "The job asks for " + Quantities.bytes(asked.memory()) + " for each task, and this worker can give "
                            + Quantities.bytes(memory.total()) + ". Lower rondo.task-memory.");
        }
        List<String> own = asked.javaOptions(single && kind == StageKind.REDUCE);
        List<String> ofJob = new ArrayList<>(JvmDefaults.ofJob(asked.settings()).options());
        if (!ofJob.isEmpty()) {
            String zone = new UserOptions(System.getenv(), how.users().isEmpty(), List.of())
                    .last(JvmDefaults.ZONE_OPTION)
                    .orElseGet(() -> TimeZone.getDefault().getID());
            ofJob.add("-D" + JvmDefaults.ZONE_OF_WORKER + "=" + zone);
        }
        ofJob.addAll(own);
        return new TaskJvm(
                single
                        ? memory.processFor(asked, slots, true)
                        : memory.sharedProcessFor(asked, slots, assignment.width()),
                new UserOptions(System.getenv(), how.users().isEmpty(), ofJob),
                !own.isEmpty(),
                memory.processFor(asked, slots, single).heap());
    }

    long heapBytes() {
        return size.heap();
    }

    /** In a container, its limit. */
    static long machineBytes() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    }

    /** Returns the options for the command line, with these flags among Rondo's. */
    List<String> options(List<String> further) {
        long megabytes = heapBytes() >> 20;
        long young = Math.min(megabytes / 4, Math.max(2, size.tasks()) * YOUNG_MEGABYTES_PER_TASK);
        List<String> flags = new ArrayList<>(JvmFlags.ofEngine());
        flags.add("-Xmn" + young + "m");
        if (!user.has(JvmFlags.kind("max_heap"))) { // the user's limit may lie below this initial size
            flags.add("-Xms" + Math.min(megabytes / 2, size.tasks() * INITIAL_MEGABYTES_PER_TASK) + "m");
        }
        flags.addAll(JvmFlags.ofEveryChild());
        if (fullHeap > heapBytes()) {
            flags.add("-D" + RecordLimit.FULL_HEAP + "=" + fullHeap);
        }
        flags.addAll(further);
        return user.over(flags, heapBytes());
    }
}
