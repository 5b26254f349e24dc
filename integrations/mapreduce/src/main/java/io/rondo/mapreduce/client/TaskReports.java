package io.rondo.mapreduce.client;

import static io.rondo.mapreduce.client.MasterCalls.ask;

import io.rondo.base.text.ControlCharacters;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.AttemptQuery;
import io.rondo.jobmaster.client.protocol.AttemptQuery.Scan;
import io.rondo.jobmaster.client.protocol.AttemptRun;
import io.rondo.jobmaster.client.protocol.AttemptRun.Outcome;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.mapreduce.job.HadoopCounters;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.hadoop.mapred.TIPStatus;
import org.apache.hadoop.mapreduce.Counters;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.TaskAttemptID;
import org.apache.hadoop.mapreduce.TaskCompletionEvent;
import org.apache.hadoop.mapreduce.TaskID;
import org.apache.hadoop.mapreduce.TaskReport;
import org.apache.hadoop.mapreduce.TaskType;

/** The tasks and attempts of one job in Hadoop's terms. They have the same numbers in both. Thread-safe. */
final class TaskReports {
    private final JobClient jobs;
    private final JobID id;
    private final String job;

    /** Only appended to, since clients ask by position. */
    private final List<TaskCompletionEvent> events = new ArrayList<>();

    private final Set<AttemptId> ended = new HashSet<>();
    private long lastEnd = Long.MIN_VALUE;
    /** The version of the job up to which there are all events. */
    private long completeAt = -1;

    TaskReports(JobClient jobs, JobID id, String job) {
        this.jobs = jobs;
        this.id = id;
        this.job = job;
    }

    /** Rondo's id of the job. */
    String job() {
        return job;
    }

    /** The ends of attempts, in the order in which they happened. */
    synchronized TaskCompletionEvent[] events(int from, int most) throws IOException {
        long to = (long) Math.max(0, from) + Math.max(0, most);
        if (events.size() < to) {
            long version = ask(() -> jobs.status(job)).version();
            if (version != completeAt
                    && scan("", new Scan(AttemptQuery.Key.END, lastEnd), page -> addEvents(page) < to)) {
                completeAt = version;
            }
        }
        int end = (int) Math.min(to, events.size());
        return events.subList(Math.min(Math.max(0, from), end), end).toArray(TaskCompletionEvent[]::new);
    }

    private int addEvents(List<AttemptRun> attempts) {
        for (AttemptRun attempt : attempts) {
            lastEnd = attempt.ended();
            StageKind kind = attempt.id().kind();
            if ((kind == StageKind.MAP || kind == StageKind.REDUCE) && ended.add(attempt.id())) {
                events.add(new Event(events.size(), hadoopId(id, attempt.id()), attempt));
            }
        }
        return events.size();
    }

    /** Why an attempt has not succeeded. */
    String[] diagnostics(TaskAttemptID attempt) throws IOException {
        Optional<StageKind> kind = kind(attempt.getTaskType());
        if (kind.isEmpty()) {
            return new String[0];
        }
        String stage = StageKind.nameOf(kind.get().stage());
        List<AttemptRun> found = new ArrayList<>();
        int task = attempt.getTaskID().getId();
        scan(stage, new Scan(AttemptQuery.Key.TASK, task), page -> {
            page.stream()
                    .filter(run -> run.id().task() == task && run.id().attempt() == attempt.getId())
                    .forEach(found::add);
            return found.isEmpty() && page.get(page.size() - 1).id().task() == task;
        });
        return messages(found);
    }

    /** All tasks of a type, also those that have not begun. */
    TaskReport[] reports(TaskType type) throws IOException {
        Optional<StageKind> kind = kind(type);
        if (kind.isEmpty()) {
            return new TaskReport[0];
        }
        JobStatus status = ask(() -> jobs.status(job));
        Map<Integer, Map<AttemptId, AttemptRun>> byTask = new HashMap<>();
        scan(StageKind.nameOf(kind.get().stage()), new Scan(AttemptQuery.Key.TASK, 0), page -> {
            page.forEach(run -> byTask.computeIfAbsent(run.id().task(), task -> new LinkedHashMap<>())
                    .put(run.id(), run));
            return true;
        });
        TaskReport[] reports = new TaskReport[(type == TaskType.MAP ? status.maps() : status.reduces()).tasks()];
        Arrays.setAll(
                reports,
                task -> Report.of(
                        new TaskID(id, type, task),
                        List.copyOf(byTask.getOrDefault(task, Map.of()).values()),
                        status.state().isFinal()));
        return reports;
    }

    /**
     * Hands over pages, which are not empty, for as long as more are wanted. Attempts with the last key of one page come
     * again in the next.
     *
     * @return whether the last page was reached
     */
    private boolean scan(String stage, Scan first, Predicate<List<AttemptRun>> more) throws IOException {
        Scan scan = first;
        for (int number = 0; number < AttemptQuery.MAX_PAGES; ) {
            AttemptQuery query = new AttemptQuery(job, stage, -1, "", false, null, number, Optional.of(scan));
            List<AttemptRun> page = ask(() -> jobs.attempts(query)).attempts();
            boolean wanted = page.isEmpty() || more.test(page);
            if (page.size() < AttemptQuery.PAGE_SIZE || !wanted) {
                return page.size() < AttemptQuery.PAGE_SIZE;
            }
            long last = scan.key().of(page.get(page.size() - 1));
            number = last == scan.from() ? number + 1 : 0;
            scan = new Scan(scan.key(), last);
        }
        throw new IOException(
                "Too many attempts of " + id + " have ended at once to list them. See bin/jobs show " + job + ".");
    }

    /** Empty for the types that Hadoop no longer uses. */
    static Optional<StageKind> kind(TaskType type) {
        return Optional.ofNullable(
                type == TaskType.MAP ? StageKind.MAP : type == TaskType.REDUCE ? StageKind.REDUCE : null);
    }

    /** @param attempt of a map or a reduce */
    static TaskAttemptID hadoopId(JobID job, AttemptId attempt) {
        TaskType type = attempt.kind() == StageKind.MAP ? TaskType.MAP : TaskType.REDUCE;
        return new TaskAttemptID(new TaskID(job, type, attempt.task()), attempt.attempt());
    }

    private static String[] messages(List<AttemptRun> attempts) {
        return attempts.stream()
                .map(AttemptRun::message)
                .filter(message -> message != null && !message.isEmpty())
                .map(ControlCharacters::escapedLines)
                .toArray(String[]::new);
    }

    private static final class Event extends TaskCompletionEvent {
        Event(int number, TaskAttemptID id, AttemptRun attempt) {
            super(
                    number,
                    id,
                    id.getTaskID().getId(),
                    id.getTaskType() == TaskType.MAP,
                    status(attempt),
                    attempt.worker());
            setTaskRunTime((int) Math.min(Integer.MAX_VALUE, attempt.millis()));
        }

        private static Status status(AttemptRun attempt) {
            return switch (attempt.outcome()) {
                case SUCCEEDED -> Status.SUCCEEDED;
                case FAILED -> Status.FAILED;
                case OUTPUT_LOST -> Status.OBSOLETE;
                case LOST, CANCELLED, RUNNING -> Status.KILLED;
            };
        }
    }

    private static final class Report extends TaskReport {
        private Report(TaskID task, TIPStatus status, List<AttemptRun> attempts, Counters counters) {
            super(
                    org.apache.hadoop.mapred.TaskID.downgrade(task),
                    status == TIPStatus.COMPLETE ? 1 : 0,
                    status == TIPStatus.COMPLETE ? "SUCCEEDED" : status.name(),
                    messages(attempts),
                    status,
                    attempts.isEmpty() ? 0 : attempts.get(0).started(),
                    0,
                    counters);
        }

        static Report of(TaskID task, List<AttemptRun> attempts, boolean jobEnded) {
            Optional<AttemptRun> result =
                    with(Outcome.SUCCEEDED, attempts).stream().findFirst();
            List<AttemptRun> running = with(Outcome.RUNNING, attempts);
            TIPStatus status;
            if (result.isPresent()) {
                status = TIPStatus.COMPLETE;
            } else if (!jobEnded) {
                status = running.isEmpty() ? TIPStatus.PENDING : TIPStatus.RUNNING;
            } else {
                boolean failed =
                        !attempts.isEmpty() && attempts.get(attempts.size() - 1).outcome() == Outcome.FAILED;
                status = failed ? TIPStatus.FAILED : TIPStatus.KILLED;
            }
            Map<String, Long> counters = result.or(() -> running.stream().findFirst())
                    .map(AttemptRun::counters)
                    .orElse(Map.of());
            Report report = new Report(task, status, attempts, HadoopCounters.toHadoop(counters));
            report.setRunningTaskAttemptIds(running.stream()
                    .map(run -> hadoopId(task.getJobID(), run.id()))
                    .toList());
            if (result.isPresent()) {
                report.setSuccessfulAttemptId(
                        hadoopId(task.getJobID(), result.get().id()));
                report.setFinishTime(result.get().ended());
            } else if (jobEnded) {
                report.setFinishTime(
                        attempts.stream().mapToLong(AttemptRun::ended).max().orElse(0));
            }
            return report;
        }

        private static List<AttemptRun> with(Outcome outcome, List<AttemptRun> attempts) {
            return attempts.stream().filter(run -> run.outcome() == outcome).toList();
        }
    }
}
