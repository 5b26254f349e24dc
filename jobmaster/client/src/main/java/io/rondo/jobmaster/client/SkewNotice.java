package io.rondo.jobmaster.client;

import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.jobmaster.client.profile.Diagnosis;
import io.rondo.jobmaster.client.profile.Finding.Cause;
import io.rondo.jobmaster.client.profile.Skew;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobProfile;
import org.slf4j.LoggerFactory;

/** Tells the user, at a job's end, the findings of its {@link Diagnosis} that are about uneven tasks. */
public final class SkewNotice {
    private SkewNotice() {}

    public static void give(JobProfile job) {
        Diagnosis.of(job).findings().stream()
                .filter(finding -> finding.cause() == Cause.LARGE_PARTITION || finding.cause() == Cause.LARGE_SPLIT)
                .filter(finding ->
                        hasSeveralTasks(job, finding.stage())) // a single partition may be what the author wants
                .forEach(finding ->
                        Warnings.notice("The job is skewed. " + finding.evidence() + " " + finding.advice()));
    }

    private static boolean hasSeveralTasks(JobProfile job, String stage) {
        return job.stages().stream().anyMatch(profile -> profile.name().equals(stage) && profile.finished() > 1);
    }

    /** Asks the master only about a job that has succeeded, and was large or slow enough. */
    public static void give(JobStatus end, JobClient master) {
        long sent = end.counters().getOrDefault("rondo.map-output-records", 0L);
        if (end.state() == JobState.SUCCEEDED && Skew.mayMatter(sent, end.millis(end.finished()))) {
            try {
                give(master.profile(end.job()));
            } catch (RondoException e) { // the job has succeeded all the same
                LoggerFactory.getLogger(SkewNotice.class).debug("{} has no profile: {}", end.job(), e.toString());
            }
        }
    }
}
