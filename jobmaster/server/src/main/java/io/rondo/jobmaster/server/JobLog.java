package io.rondo.jobmaster.server;

import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.FailedFetch;
import io.rondo.jobmaster.server.core.JobRecord;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the starts and ends of jobs, and outputs that could not be fetched. Messages of failures stay out, since they may contain a job's data. */
final class JobLog {
    private static final Logger LOG = LoggerFactory.getLogger(JobLog.class);

    private JobLog() {}

    /** Called with each record when it is durable. */
    static void journaled(JobRecord change) {
        if (change instanceof JobRecord.JobSubmitted job) {
            LOG.info(
                    "Job {} was submitted by {}: {}",
                    job.job(),
                    job.submission().user(),
                    job.submission().name());
        } else if (change instanceof JobRecord.Restarted job) {
            LOG.info("Job {} starts again on the upgraded workers", job.job());
        } else if (change instanceof JobRecord.MapLost lost) {
            FailedFetch.sidesIn(lost.reason())
                    .ifPresent(sides ->
                            LOG.warn("A map of {} runs again, since {}. {}", lost.job(), sides, FailedFetch.ADVICE));
        } else if (change instanceof JobRecord.StateChanged job) {
            Failure failure = job.failure();
            if (job.state().isFinal()) {
                LOG.info("Job {} has ended: {}", job.job(), job.state().name().toLowerCase(Locale.ROOT));
            } else if (failure != null
                    && failure.user() != null
                    && !failure.user().isEmpty()) {
                LOG.info("Job {} is being killed by {}", job.job(), failure.user());
            } else if (failure != null) {
                LOG.info(
                        "Job {} is being aborted: {}; bin/jobs show {} says more",
                        job.job(),
                        failure.code(),
                        job.job());
            }
        }
    }
}
