package io.rondo.worker.host;

import io.rondo.jobmaster.client.protocol.JobSubmission;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the process of a job for the next job of its {@link JobSubmission#SERIES series}. Starting a JVM and loading
 * Hadoop takes several times as long as a small job, and programs such as Pig's and Mahout's submit dozens in a row.
 * Thread-safe.
 */
final class SpareProcesses implements AutoCloseable {
    private static final long KEPT_SECONDS = 10;

    private final int most;
    private final ScheduledExecutorService timer;

    /** The oldest comes first. */
    private final Deque<Spare> spares = new ArrayDeque<>();

    /**
     * What two jobs must have in common to use one process.
     *
     * @param jars their digests, since Hadoop looks for codecs and file systems only once
     */
    record Kind(String series, String user, List<String> jars, TaskJvm jvm) {
        /** Empty if the job is in no series. */
        static Optional<Kind> of(JobSubmission job, TaskJvm jvm) {
            return Optional.ofNullable(job.settings().get(JobSubmission.SERIES))
                    .map(series -> new Kind(
                            series,
                            job.user(),
                            job.code().jars().stream()
                                    .map(JobSubmission.Artifact::sha256)
                                    .toList(),
                            jvm));
        }
    }

    /** Each stay of a process is another object, so that the timer of an earlier stay does not end it. */
    private static final class Spare {
        private final Kind kind;
        private final ChildProcess process;

        Spare(Kind kind, ChildProcess process) {
            this.kind = kind;
            this.process = process;
        }
    }

    SpareProcesses(int most, ScheduledExecutorService timer) {
        this.most = most;
        this.timer = timer;
    }

    /** Keeps a process in which no attempt runs, or ends it. */
    synchronized void offer(Kind kind, ChildProcess process) {
        if (!process.endJob()) {
            process.close();
            return;
        }
        Spare spare = new Spare(kind, process);
        spares.add(spare);
        timer.schedule(() -> end(spare), KEPT_SECONDS, TimeUnit.SECONDS);
        if (spares.size() > most) {
            end(spares.getFirst());
        }
    }

    synchronized Optional<ChildProcess> take(Kind kind) {
        Optional<Spare> found = spares.stream()
                .filter(spare -> spare.kind.equals(kind) && !spare.process.gone())
                .findFirst();
        found.ifPresent(spares::remove);
        return found.map(spare -> spare.process);
    }

    private synchronized void end(Spare spare) {
        if (spares.remove(spare)) {
            spare.process.close();
        }
    }

    @Override
    public synchronized void close() {
        List.copyOf(spares).forEach(this::end);
    }
}
