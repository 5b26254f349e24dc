package io.rondo.jobmaster.server.core;

import io.rondo.base.text.Quantities;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.JobWait;
import io.rondo.jobmaster.client.protocol.JobWait.Reason;
import io.rondo.jobmaster.client.protocol.QueueProtocol.QueueInfo;
import io.rondo.jobmaster.client.protocol.QueueProtocol.QueueList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Tells how the queues use the slots, and what a job waits for. An instance serves one decision. */
final class QueueQueries {
    private static final int MAX_NAMED = 3;

    private final JobMasterState state;
    private final Workers workers;
    private final ShareTree shares;
    private final int slots;
    private final boolean scarce;

    /** Null until it is needed; it is the same for all jobs of a list. */
    private String holders;

    /** By a job's level and whether it still runs tasks: the workers that are not being drained, and whether they can run it. */
    private final Map<Map.Entry<Integer, Boolean>, Map<Boolean, List<Workers.Worker>>> byNeeds = new HashMap<>();

    QueueQueries(JobMasterState state, Workers workers, ShareTree shares, long now) {
        shares.refresh(now);
        this.state = state;
        this.workers = workers;
        this.shares = shares;
        this.slots = shares.slots(now);
        this.scarce = shares.shortage(now) > 0;
    }

    QueueList list() {
        Map<String, Integer> jobs = new TreeMap<>();
        state.queues().all().forEach(rule -> jobs.put(rule.name(), 0));
        state.active().forEach(job -> jobs.merge(job.submission().queue(), 1, Integer::sum));
        Map<String, Demand> demands =
                shares.queues().stream().collect(Collectors.toMap(Account::name, Account::demand));
        List<QueueInfo> all = new ArrayList<>();
        jobs.forEach((name, count) -> {
            Demand demand = demands.getOrDefault(name, Demand.NONE);
            all.add(new QueueInfo(state.queues().inForce(name), count, demand.slots(), demand.waiting()));
        });
        return new QueueList(all, slots);
    }

    /** Null if the job waits for nothing. */
    JobWait waitOf(Job job) {
        QueuedJob queued = shares.find(job);
        if (queued != null) {
            return queued.demand().waiting() == 0 ? null : ofTasks(queued);
        }
        if (hasCommitWork(job) && !hasWorker(job)) {
            return noWorkers(job, 0);
        }
        if (workers.reservations().containsValue(job.id())) {
            return forMemory(job, 0);
        }
        return job.state() == JobState.RESERVING
                ? new JobWait(Reason.OUTPUTS, 0, "the reservation of its outputs")
                : null;
    }

    private static boolean hasCommitWork(Job job) {
        return IntStream.range(0, job.submission().outputs().size())
                .anyMatch(output -> OutputActionPlanner.next(job, output).isPresent());
    }

    private List<Workers.Worker> workersFor(Job job, boolean able) {
        return byNeeds.computeIfAbsent(
                        Map.entry(job.submission().level(), job.runsTasks()),
                        needs -> workers.all().stream()
                                .filter(worker ->
                                        worker.slots() > 0 && !state.draining().contains(worker.id()))
                                .collect(Collectors.partitioningBy(worker -> workers.canRun(worker, job))))
                .get(able);
    }

    private boolean hasWorker(Job job) {
        return slots > 0 && !workersFor(job, true).isEmpty();
    }

    private boolean isFull(Workers.Worker worker) {
        return state.atWorkers().running(worker.id()).size() >= worker.slots();
    }

    private String otherVersion(Job job, String others) {
        int level = job.submission().level();
        if (workersFor(job, false).stream().anyMatch(worker -> worker.level() > level)) {
            return "a worker of the release that began the job. It starts again on the upgraded workers once all masters"
                    + " and workers are upgraded";
        }
        return "a newer worker: the job has the feature level " + level + ", and the version of " + others
                + " is too old (see bin/jobs workers)";
    }

    private JobWait noWorkers(Job job, int tasks) {
        if (slots > 0) {
            return new JobWait(Reason.NO_WORKERS, tasks, otherVersion(job, "every active worker"));
        }
        return new JobWait(
                Reason.NO_WORKERS,
                tasks,
                workers.count() == 0 ? "a worker: there is none" : "a worker: all are drained or have no slots");
    }

    private JobWait ofTasks(QueuedJob job) {
        int tasks = job.demand().waiting();
        Account queue = job.queue();
        if (!hasWorker(job.job())) {
            return noWorkers(job.job(), tasks);
        }
        if (queue.isLimited() && job.room() < tasks && (job.room() == 0 || !scarce)) {
            return new JobWait(
                    Reason.QUEUE_LIMIT,
                    tasks,
                    "its queue: " + queue.name() + " has a limit of " + Quantities.count(queue.limit(), "slot"));
        }
        if (!workersFor(job.job(), false).stream().allMatch(this::isFull)
                && workersFor(job.job(), true).stream().allMatch(this::isFull)) {
            return new JobWait(Reason.SLOTS, tasks, otherVersion(job.job(), "every worker with a free slot"));
        }
        if (workers.reservations().containsValue(job.job().id())
                || (!scarce && !workers.reservations().isEmpty())) {
            return forMemory(job.job(), tasks);
        }
        if (!scarce) {
            return job.demand().retrying() == 0
                    ? null
                    : new JobWait(Reason.RETRY, tasks, "the next attempt of a failed task");
        }
        for (Account other : shares.queues()) {
            if (other.priority() > queue.priority() && other.wanted() > 0) {
                return new JobWait(Reason.PRIORITY, tasks, "slots: " + other.name() + " has a higher priority");
            }
        }
        return job.demand().slots() == shares.total().slots()
                ? new JobWait(Reason.OWN_TASKS, tasks, "its own tasks: they use all slots")
                : new JobWait(Reason.SLOTS, tasks, holders());
    }

    private JobWait forMemory(Job job, int tasks) {
        Collection<String> waiting = workers.reservations().values();
        return new JobWait(
                Reason.SLOTS,
                tasks,
                waiting.contains(job.id())
                        ? "memory: running tasks leave too little on the workers"
                        : "memory: " + waiting.iterator().next() + " gets it first");
    }

    private String holders() {
        if (holders == null) {
            List<Account> using = shares.queues().stream()
                    .filter(queue -> queue.demand().slots() > 0)
                    .sorted(Comparator.comparingInt(
                                    (Account queue) -> -queue.demand().slots())
                            .thenComparing(Account::name))
                    .toList();
            String named = using.stream()
                    .limit(MAX_NAMED)
                    .map(queue -> queue.name() + " uses "
                            + Math.min(slots, queue.demand().slots()))
                    .collect(Collectors.joining(", "));
            holders = "slots: " + named + " of " + slots
                    + (using.size() > MAX_NAMED ? "; " + using.size() + " queues have some" : "");
        }
        return holders;
    }
}
