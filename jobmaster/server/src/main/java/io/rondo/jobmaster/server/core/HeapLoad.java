package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.TaskMemory;
import io.rondo.jobmaster.client.protocol.TaskRequests;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Counts the heaps that a worker's running attempts need, by the rules of its {@link TaskMemory}. Idle processes do not
 * count, since the worker ends them to make room.
 */
final class HeapLoad {
    private static final int UNLIMITED = Integer.MAX_VALUE;

    private final JobMasterState state;
    private final Workers.Worker worker;
    private final RetryPolicy retries;
    private final Map<String, Integer> widths = new HashMap<>();
    private final Map<String, Integer> tasksByJob = new HashMap<>();

    /** The jobs with a running step of a sink, which takes no slot but needs the job's process. */
    private final Set<String> committing = new HashSet<>();

    HeapLoad(JobMasterState state, Workers.Worker worker, RetryPolicy retries) {
        this(state, worker, retries, attempt -> true);
    }

    private HeapLoad(JobMasterState state, Workers.Worker worker, RetryPolicy retries, Predicate<Attempt> counted) {
        this.retries = retries;
        this.state = state;
        this.worker = worker;
        if (isLimited()) {
            for (Attempt attempt : state.atWorkers().running(worker.id())) {
                if (!counted.test(attempt)) {
                    continue;
                }
                Job job = state.job(attempt.id().job());
                if (attempt.id().kind() != StageKind.OUTPUT) {
                    add(job, 1);
                } else if (isSink(job, Job.outputOf(attempt.id().task()))) {
                    committing.add(job.id());
                }
            }
        }
    }

    /** The load of some of the attempts that ran before this poll. */
    HeapLoad only(Predicate<Attempt> counted) {
        return new HeapLoad(state, worker, retries, counted);
    }

    /** As {@link JobWidth#now}. */
    int width(Job job) {
        return widths.computeIfAbsent(job.id(), id -> JobWidth.now(job, worker, retries));
    }

    boolean includes(Job job) {
        return tasksByJob.containsKey(job.id()) || committing.contains(job.id());
    }

    /** The bytes that one more task or step of the job adds. */
    long costOf(Job job, boolean step) {
        if (job.submission().jvmPerTask() && !step) {
            return size(job, true).heap();
        }
        return hasSharedProcess(job) ? 0 : size(job, false).heap();
    }

    private boolean isLimited() {
        return worker.memory().total() > 0;
    }

    private static boolean isSink(Job job, int output) {
        return job.submission().outputs().get(output).isSink();
    }

    void add(Job job, int tasks) {
        if (tasks > 0) {
            tasksByJob.merge(job.id(), tasks, Integer::sum);
        }
    }

    /** How many more tasks of the job fit. */
    int room(Job job) {
        if (!isLimited()) {
            return UNLIMITED;
        }
        if (job.submission().jvmPerTask()) {
            return (int)
                    Math.min(UNLIMITED, Math.max(0, free()) / size(job, true).heap());
        }
        if (!fitsSharedProcess(job)) {
            return 0;
        }
        // A narrow job needs no limit of its own: its graph allows no more tasks than its process is sized for.
        int atOnce = worker.memory()
                .processFor(job.submission().requests(), worker.slots(), false)
                .tasks();
        return atOnce < worker.slots() ? Math.max(0, atOnce - tasksByJob.getOrDefault(job.id(), 0)) : UNLIMITED;
    }

    /** Whether a job without {@link #room} would have some if the other jobs' attempts ended. */
    boolean isKeptOutByOthers(Job job) {
        return job.submission().jvmPerTask()
                ? (tasksByJob.getOrDefault(job.id(), 0) + 1) * size(job, true).heap()
                        <= worker.memory().total()
                : !hasSharedProcess(job);
    }

    /** Counts a step of an output if it fits, and returns whether it does. */
    boolean admitStep(Job job, int output) {
        if (!isLimited() || !isSink(job, output)) {
            return true;
        }
        boolean fits = fitsSharedProcess(job);
        if (fits) {
            committing.add(job.id());
        }
        return fits;
    }

    /** A heap that grows after a failure can exceed the total. That job then waits until it fits, while the running processes of others go on. */
    private boolean fitsSharedProcess(Job job) {
        return (hasSharedProcess(job) && width(job) == JobWidth.atFirst(job, worker, retries))
                || costOf(job, true) <= free();
    }

    private boolean hasSharedProcess(Job job) {
        return committing.contains(job.id())
                || (tasksByJob.containsKey(job.id()) && !job.submission().jvmPerTask());
    }

    long free() {
        Set<String> jobs = new HashSet<>(committing);
        jobs.addAll(tasksByJob.keySet());
        long free = worker.memory().total();
        for (String id : jobs) {
            Job job = state.job(id);
            free -= hasSharedProcess(job) ? size(job, false).heap() : 0;
            free -= job.submission().jvmPerTask()
                    ? tasksByJob.getOrDefault(id, 0) * size(job, true).heap()
                    : 0;
        }
        return free;
    }

    private TaskMemory.ProcessSize size(Job job, boolean single) {
        TaskRequests asked = job.submission().requests();
        return single
                ? worker.memory().processFor(asked, worker.slots(), true)
                : worker.memory().sharedProcessFor(asked, worker.slots(), width(job));
    }
}
