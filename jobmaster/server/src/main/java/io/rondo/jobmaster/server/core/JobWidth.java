package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.TaskMemory;
import io.rondo.jobmaster.client.protocol.TaskRequests;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds the number of tasks for which a job's process is sized. A narrow job begins with a small heap, and gets the heap
 * for all slots once an attempt has failed. Any failure counts, since user code may turn a full heap into any exception.
 */
final class JobWidth {
    private JobWidth() {}

    /** The width for the job's next attempt, or {@link TaskMemory#ALL_SLOTS}. */
    static int now(Job job, Workers.Worker worker, RetryPolicy retries) {
        int width = atFirst(job, worker, retries);
        return width == TaskMemory.ALL_SLOTS || hasFailure(job) ? TaskMemory.ALL_SLOTS : width;
    }

    /** The width before any failure. A task without a second attempt needs the full heap at once. */
    static int atFirst(Job job, Workers.Worker worker, RetryPolicy retries) {
        TaskMemory memory = worker.memory();
        JobSubmission submission = job.submission();
        if (memory.slotHeap() == 0) {
            return TaskMemory.ALL_SLOTS;
        }
        TaskRequests asked = submission.requests();
        int width = tasksAtOnce(submission);
        boolean smaller = memory.sharedProcessFor(asked, worker.slots(), width).heap()
                < memory.processFor(asked, worker.slots(), false).heap();
        return smaller && retries.allowsRetries(submission.settings()) ? width : TaskMemory.ALL_SLOTS;
    }

    /**
     * An upper bound on the tasks that are ready at once. A stage is ready only after its inputs, so it is as wide as its
     * own tasks, or as its inputs together. The job is as wide as its last stages together. That counts a stage once for
     * each of its readers, so the number of all tasks is a bound too.
     */
    private static int tasksAtOnce(JobSubmission job) {
        long most = (long) Math.min(job.mapTasks(), job.requests().running(StageKind.MAP))
                + Math.min(job.reduceTasks(), job.requests().running(StageKind.REDUCE));
        Map<Integer, Long> widths = new HashMap<>();
        Set<Integer> last = new HashSet<>();
        for (StageSpec stage : job.stages()) {
            Set<Integer> inputs = new HashSet<>(stage.reads());
            inputs.addAll(stage.awaits());
            long before = inputs.stream().mapToLong(widths::get).sum();
            widths.put(stage.number(), Math.min(most, Math.max(stage.tasks(), before)));
            last.removeAll(inputs);
            last.add(stage.number());
        }
        return (int)
                Math.max(1, Math.min(most, last.stream().mapToLong(widths::get).sum()));
    }

    private static boolean hasFailure(Job job) {
        return IntStream.of(job.stageNumbers())
                .anyMatch(stage -> job.tasks(stage).count(StageTasks.Condition.FAILED_BEFORE) > 0);
    }
}
