package io.rondo.jobmaster.server.core;

import io.rondo.base.leader.SnapshotPages;
import io.rondo.base.wire.Wire;
import io.rondo.jobmaster.client.protocol.Choice;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.QueueRule;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.server.core.StageTasks.Condition;
import io.rondo.jobmaster.server.core.WorkerSuspicions.Suspicion;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A {@link JobMasterState} at one moment, as pages of bounded size: first the cluster, then the jobs that were set
 * aside and the submissions of forgotten jobs, then each job with its tasks. The pages of a job can also be read alone.
 */
final class StatePages implements SnapshotPages {
    private static final Wire<Page> PAGE = Wire.of(Page.class);
    private static final Wire<Part> PART = Wire.of(Part.class);

    /** The size of a full page in bytes. The largest parts are a submission and a task with all its messages. */
    private static final int PAGE_BYTES = 1 << 20;

    private final Cluster cluster;
    private final List<SetAsideEntry> setAside;
    private final List<Job> jobs;
    private final List<ForgottenSubmission> forgottenSubmissions;

    /** @param parts encoded {@link Part}s */
    private record Page(List<byte[]> parts) {}

    /** Stored in snapshots and in the history, so alternatives and components are appended, never reordered. */
    sealed interface Part permits Cluster, SetAsideJob, JobHead, Group, ForgottenSubmission, SavedStage {}

    /** The state that belongs to no job. */
    record Cluster(
            long submissions, Map<String, Long> draining, Map<String, Suspicion> suspicions, List<QueueRule> queues)
            implements Part {}

    record SetAsideJob(SetAsideEntry job) implements Part {}

    /** The submission of a forgotten job, and when it was forgotten. */
    record ForgottenSubmission(String submission, String job, long time) implements Part {}

    /** A job without its tasks, which follow. */
    record JobHead(
            String id,
            long number,
            JobSubmission submission,
            long submitted,
            CurrentState current,
            JobCommit commitment,
            Map<String, Integer> workerFailures,
            Map<String, Long> takenFrom,
            long version,
            long mapsVersion,
            StageHead maps,
            StageHead reduces,
            int firstAttempt)
            implements Part {}

    /** The first map or reduce stage without its tasks. The counters of the two together are those of the whole job. */
    record StageHead(AttemptDurations durations, Map<String, Long> counters) {}

    /** A further stage of the last job without its tasks. {@code choice} is null unless it has made one. */
    record SavedStage(int number, AttemptDurations durations, Choice choice) implements Part {}

    /** Tasks of the last job that have attempts. */
    record Group(TaskGroup tasks) implements Part {}

    StatePages(Cluster cluster, List<SetAsideEntry> setAside, List<ForgottenSubmission> forgotten, List<Job> jobs) {
        this.cluster = cluster;
        this.setAside = setAside;
        this.forgottenSubmissions = forgotten;
        this.jobs = jobs;
    }

    @Override
    public void writeTo(Consumer<byte[]> pages) {
        Writer writer = new Writer(pages);
        writer.add(cluster);
        setAside.forEach(job -> writer.add(new SetAsideJob(job)));
        forgottenSubmissions.forEach(writer::add);
        jobs.forEach(job -> write(job, writer));
        writer.flush();
    }

    /** Writes one job to pages of its own. */
    static void write(Job job, Consumer<byte[]> pages) {
        Writer writer = new Writer(pages);
        write(job, writer);
        writer.flush();
    }

    private static void write(Job job, Writer parts) {
        parts.add(new JobHead(
                job.id(),
                job.number(),
                job.submission(),
                job.submitted(),
                job.current(),
                job.commitment(),
                job.workerFailures(),
                job.takenFrom(),
                job.version(),
                job.mapsVersion(),
                new StageHead(job.tasks(StageKind.MAP.stage()).durations(), job.counters()),
                new StageHead(job.tasks(StageKind.REDUCE.stage()).durations(), Map.of()),
                job.firstAttempt()));
        for (int stage : job.stageNumbers()) {
            if (stage > StageKind.OUTPUT.stage()) {
                parts.add(new SavedStage(
                        stage, job.tasks(stage).durations(), job.stages().choice(stage)));
            }
            TaskGroup.Writer writer = new TaskGroup.Writer(job.id(), stage, group -> parts.add(new Group(group)));
            StageTasks tasks = job.tasks(stage);
            tasks.all(Condition.TRIED).forEachRemaining((int index) -> writer.add(index, tasks.at(index)));
            writer.flush();
        }
    }

    private static final class Writer {
        private final Consumer<byte[]> pages;
        private List<byte[]> page = new ArrayList<>();
        private int bytes;

        Writer(Consumer<byte[]> pages) {
            this.pages = pages;
        }

        void add(Part part) {
            byte[] encoded = PART.encode(part);
            if (bytes + encoded.length > PAGE_BYTES) {
                flush();
            }
            page.add(encoded);
            bytes += encoded.length;
        }

        void flush() {
            if (!page.isEmpty()) {
                pages.accept(PAGE.encode(new Page(page)));
                page = new ArrayList<>();
                bytes = 0;
            }
        }
    }

    /** Replaces the whole state by that of the pages. */
    static void restore(JobMasterState state, Iterator<byte[]> pages) {
        state.clear();
        Job job = null;
        while (pages.hasNext()) {
            for (Part part : parts(pages.next())) {
                if (part instanceof Group group) {
                    int stage = group.tasks().stage();
                    job = job.with(stage, group.tasks().addTo(job.tasks(stage)));
                    continue;
                }
                if (part instanceof SavedStage stage) {
                    job = with(job, stage);
                    continue;
                }
                add(state, job);
                job = part instanceof JobHead head ? job(head) : null;
                if (part instanceof Cluster cluster) {
                    state.restore(cluster);
                } else if (part instanceof SetAsideJob aside) {
                    state.restore(aside.job());
                } else if (part instanceof ForgottenSubmission forgotten) {
                    state.restore(forgotten);
                }
            }
        }
        add(state, job);
    }

    /** Decodes the parts of a page one by one. */
    static Iterable<Part> parts(byte[] page) {
        return PAGE.decode(page).parts().stream().map(PART::decode)::iterator;
    }

    private static void add(JobMasterState state, Job job) {
        if (job != null) {
            state.restore(job);
            state.commit();
        }
    }

    private static Job job(JobHead head) {
        Job bare = Job.submitted(head.id(), head.number(), head.submission(), head.submitted(), head.firstAttempt());
        Job job = bare.at(head.current())
                .with(head.commitment())
                .with(head.workerFailures(), head.takenFrom())
                .versions(head.version(), head.mapsVersion());
        return with(with(job, StageKind.MAP, head.maps()), StageKind.REDUCE, head.reduces());
    }

    private static Job with(Job job, StageKind kind, StageHead head) {
        Job counted = job.with(job.stages().withCounters(Map.of(), head.counters()));
        return with(counted, new SavedStage(kind.stage(), head.durations(), null));
    }

    private static Job with(Job job, SavedStage stage) {
        StageTasks tasks = job.tasks(stage.number());
        Job timed = tasks.size() == 0 ? job : job.with(stage.number(), tasks.withDurations(stage.durations()));
        return stage.choice() == null ? timed : timed.with(timed.stages().withChoice(stage.number(), stage.choice()));
    }
}
