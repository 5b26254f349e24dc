package io.rondo.client;

import io.rondo.base.config.SettingKey;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.log.Warnings;
import io.rondo.base.time.Backoff;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * A run with an id. Another try of the same load may hold its targets, or take them first. The run is then planned again,
 * until it finds that the other try has committed, or gets the targets itself.
 */
final class IdentifiedJob implements Job {
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    /** The jitter parts two tries that have each taken some of the targets. */
    private static final Backoff PAUSES = Backoff.linear(
                    Duration.ofMillis(500), Duration.ofMillis(500), Duration.ofSeconds(5))
            .withJitter(1);

    private final Submitter submitter;
    private final List<Consumer<Progress>> listeners = new CopyOnWriteArrayList<>();
    private final long begunNanos = System.nanoTime();

    /** Replaced under this object's monitor, which also guards the two counts. */
    private volatile Job current;

    private int conflicts;
    private int refusals;
    private volatile boolean killed;

    /** Plans and starts one job. */
    interface Submitter {
        Job submit() throws JobFailed, InterruptedException;
    }

    private IdentifiedJob(Submitter submitter) {
        this.submitter = submitter;
    }

    static boolean hasId(Connection connection, Options options) {
        return options.settings().containsKey(SettingKey.RUN_ID.key())
                || connection.engine().settings().has(SettingKey.RUN_ID);
    }

    /** Submits a job without an id only once. */
    static Job submit(Connection connection, Options options, Submitter submitter)
            throws JobFailed, InterruptedException {
        if (!hasId(connection, options)) {
            return submitter.submit();
        }
        IdentifiedJob job = new IdentifiedJob(submitter);
        job.start(PATIENCE);
        return job;
    }

    /** @param limit counts from the first submission */
    private synchronized void start(Duration limit) throws JobFailed, InterruptedException {
        while (true) {
            try {
                current = submitter.submit();
                listeners.forEach(current::onProgress);
                if (killed) {
                    current.kill("The run was killed while it waited.");
                }
                return;
            } catch (JobFailed e) {
                pauseAfter(e, limit);
            }
        }
    }

    private synchronized void replace(Job failed, JobFailed failure, Duration limit)
            throws JobFailed, InterruptedException {
        if (current.equals(failed)) { // else another waiting thread has done so
            pauseAfter(failure, limit);
            start(limit);
        }
    }

    /** Throws the failure unless another try may be its cause. If a try has written an output, one more look finds its id. */
    private void pauseAfter(JobFailed failure, Duration limit) throws JobFailed, InterruptedException {
        boolean held = failure.code().equals(ErrorCode.OUTPUT_RESERVED.text()) && age().compareTo(limit) < 0;
        boolean written =
                List.of("output-exists", "position-moved", "input-changed").contains(failure.code());
        if (killed || !(held || (written && refusals++ == 0))) {
            throw failure;
        }
        if (held) {
            if (conflicts++ == 0) {
                Warnings.notice("Waiting up to " + PATIENCE.toMinutes() + " minutes for another run. "
                        + failure.getMessage().lines().findFirst().orElse(""));
            }
            Thread.sleep(PAUSES.millis(conflicts));
        }
    }

    private Duration age() {
        return Duration.ofNanos(System.nanoTime() - begunNanos);
    }

    @Override
    public String id() {
        return current.id();
    }

    @Override
    public Progress progress() throws JobFailed, InterruptedException {
        return current.progress();
    }

    @Override
    public Job onProgress(Consumer<Progress> listener) {
        current.onProgress(listener);
        listeners.add(listener);
        return this;
    }

    @Override
    public JobResult await() throws JobFailed, InterruptedException {
        return await(ChronoUnit.FOREVER.getDuration());
    }

    @Override
    public JobResult await(Duration atMost) throws JobFailed, InterruptedException {
        Duration before = age();
        while (true) {
            Job job = current;
            try {
                return job.await(atMost.minus(age().minus(before)));
            } catch (JobFailed e) {
                replace(job, e, before.plus(atMost.compareTo(PATIENCE) < 0 ? atMost : PATIENCE));
            }
        }
    }

    @Override
    public void kill(String reason) {
        killed = true;
        current.kill(reason);
    }

    @Override
    public String toString() {
        return id();
    }
}
