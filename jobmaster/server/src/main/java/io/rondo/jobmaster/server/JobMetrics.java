package io.rondo.jobmaster.server;

import io.rondo.base.metrics.Monitored;
import io.rondo.base.metrics.Readings;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerInfo;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerState;
import io.rondo.jobmaster.client.protocol.QueueProtocol.QueueInfo;
import io.rondo.jobmaster.client.protocol.QueueProtocol.QueueList;
import io.rondo.jobmaster.client.protocol.QueueRule;
import io.rondo.jobmaster.server.core.JobCommand;
import io.rondo.jobmaster.server.core.JobCounts;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Jobs, tasks, queues, workers and slots, as the leading master knows them.
 *
 * @param leader submits a command to the core
 */
record JobMetrics(Function<JobCommand, CompletableFuture<Object>> leader) implements Monitored {
    /** Every person has a queue, so only the busiest are named. */
    private static final int MAX_QUEUES = 50;

    @Override
    public void read(Readings out) {
        jobs((JobCounts) leader.apply(new JobCommand.Count()).join(), out);
        workers((WorkerList) leader.apply(new JobCommand.ListWorkers()).join(), out);
        queues((QueueList) leader.apply(new JobCommand.ListQueues()).join(), out);
    }

    private static void jobs(JobCounts counts, Readings out) {
        for (JobState state : JobState.values()) {
            long jobs = counts.jobs().getOrDefault(state, 0L);
            if (state.isFinal()) {
                out.with("state", state).counter("rondo_jobs_ended_total", "Jobs that have ended in this term.", jobs);
            } else {
                out.with("state", state).gauge("rondo_jobs", "Jobs that have not ended.", jobs);
            }
        }
        out.gauge("rondo_jobs_set_aside", "Jobs with a record that cannot be applied.", counts.setAside());
        out.gauge("rondo_tasks_running", "Tasks with a running attempt.", counts.runningTasks());
        out.gauge("rondo_tasks_pending", "Tasks that wait for a slot or for an earlier stage.", counts.pendingTasks());
    }

    private static void workers(WorkerList list, Readings all) {
        for (WorkerState state : WorkerState.values()) {
            List<WorkerInfo> workers = list.workers().stream()
                    .filter(worker -> worker.state() == state)
                    .toList();
            Readings out = all.with("state", state);
            out.gauge("rondo_workers", "Registered workers.", workers.size());
            out.gauge(
                    "rondo_slots",
                    "Slots, by the state of their worker.",
                    workers.stream().mapToLong(WorkerInfo::slots).sum());
            out.gauge(
                    "rondo_slots_used",
                    "Slots with an attempt.",
                    workers.stream()
                            .mapToLong(worker -> Math.min(worker.slots(), worker.running()))
                            .sum());
        }
    }

    static void queues(QueueList list, Readings out) {
        List<QueueInfo> busiestFirst = list.queues().stream()
                .filter(queue -> !queue.name().equals(QueueRule.EVERY_PERSON))
                .sorted(Comparator.comparingLong(queue -> -((long) queue.running() + queue.waiting())))
                .toList();
        busiestFirst.stream().limit(MAX_QUEUES).forEach(queue -> sum(List.of(queue), out.with("queue", queue.name())));
        sum(busiestFirst.stream().skip(MAX_QUEUES).toList(), out.with("queue", "(others)"));
    }

    private static void sum(List<QueueInfo> queues, Readings out) {
        out.gauge(
                "rondo_queue_jobs",
                "Jobs that have not ended.",
                queues.stream().mapToLong(QueueInfo::jobs).sum());
        out.gauge(
                "rondo_queue_slots_used",
                "Slots that a queue's jobs take.",
                queues.stream().mapToLong(QueueInfo::running).sum());
        out.gauge(
                "rondo_queue_tasks_waiting",
                "Tasks that have their inputs and no slot.",
                queues.stream().mapToLong(QueueInfo::waiting).sum());
    }
}
