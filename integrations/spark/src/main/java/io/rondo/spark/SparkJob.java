package io.rondo.spark;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.wire.Wire;
import io.rondo.commit.run.DriverCommit;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.engine.planned.job.JobPlanner.PlannedJob;
import io.rondo.engine.recorded.Advice;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.spark.shared.TaskFailed;
import io.rondo.spark.task.JobDescription;
import java.io.IOException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes one job from the reservation of its outputs to its end, on a thread of its own. */
final class SparkJob implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(SparkJob.class);

    private final SparkDriver driver;
    private final PlannedJob planned;
    private final JobDescription description;
    private final JobWatch watch;
    private final DriverCommit outputs;
    private final ChosenAttempts attempts = new ChosenAttempts();

    SparkJob(SparkDriver driver, PlannedJob planned, JobDescription description, JobWatch watch, DriverCommit outputs) {
        this.driver = driver;
        this.planned = planned;
        this.description = description;
        this.watch = watch;
        this.outputs = outputs;
    }

    @Override
    public void run() {
        try {
            watch.checkKilled(); // it may have waited for a thread
            outputs.reserve(watch.job());
            enter(JobState.RUNNING);
            new StageRun(driver, planned, description, watch, attempts).run();
            enter(JobState.PREPARING);
            outputs.prepare(attempts.manifests(), attempts.counters(), planned.settings());
            enter(JobState.COMMITTING);
            outputs.commit(this::awaitRetry);
            end(JobState.SUCCEEDED, null);
        } catch (CancellationException e) {
            end(JobState.KILLED, failure(ErrorKind.USER, ErrorCode.KILLED.text(), e.getMessage(), e));
        } catch (Exception | Error e) { // without an end the client would wait for ever
            LOG.debug("{} has failed", watch.job(), e);
            end(JobState.FAILED, failure(e));
        }
    }

    /** A kill cannot undo the decision, but the driver must be able to end. */
    private boolean awaitRetry(String note, long millis) throws InterruptedException {
        watch.showBlocked(attempts, note);
        return !watch.awaitKill(millis);
    }

    private void enter(JobState state) {
        watch.checkKilled();
        watch.show(state, attempts, null);
    }

    private void end(JobState state, Failure failure) {
        try {
            outputs.close();
        } catch (RuntimeException | Error e) { // the outcome stands, and the client must learn it
            LOG.warn("{} is not cleaned: {}", watch.job(), e.toString());
        }
        watch.show(state, attempts, failure);
    }

    private static Failure failure(Throwable e) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof TaskFailed task) {
                return Wire.of(Failure.class).decode(task.failure());
            }
            if (cause instanceof ConnectorFailure sink) {
                return failure(
                        sink.isTransient() ? ErrorKind.RETRYABLE : ErrorKind.USER,
                        sink.isRefusal() ? ErrorCode.CONNECTOR_REFUSED.text() : "connector-failed",
                        sink.getMessage(),
                        e);
            }
            if (cause instanceof RondoException known) {
                return failure(known.kind(), known.code(), known.getMessage(), e);
            }
        }
        if (e instanceof ExecutionException) {
            return failure(
                    ErrorKind.RETRYABLE,
                    "spark-failed",
                    "Spark has given up: "
                            + e.getCause().toString().lines().findFirst().orElse(""),
                    e);
        }
        return e instanceof IOException
                ? failure(ErrorKind.RETRYABLE, "io-failed", e.toString(), e)
                : failure(ErrorKind.INTERNAL, "internal", e.toString(), e);
    }

    private static Failure failure(ErrorKind kind, String code, String message, Throwable cause) {
        return new Failure(kind.name(), code, message, "", "", "", "", "", "", Advice.of(cause));
    }
}
