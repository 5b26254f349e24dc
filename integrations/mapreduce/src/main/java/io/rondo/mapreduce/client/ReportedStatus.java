package io.rondo.mapreduce.client;

import io.rondo.jobmaster.client.FailureText;
import io.rondo.jobmaster.client.protocol.ClientProtocol;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageProgress;
import java.util.Optional;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.JobPriority;
import org.apache.hadoop.mapreduce.JobStatus;

/** The status of a job in Hadoop's terms. Only a subclass can set all of it. */
final class ReportedStatus extends JobStatus {
    private static final int UNKNOWN = -1;

    /** @param page the job's URL; without one, Rondo's id of the job stands in its place */
    ReportedStatus(JobID id, String name, String jobFile, Optional<String> page, ClientProtocol.JobStatus job) {
        super(
                id,
                job.state() == JobState.RESERVING ? 0 : 1,
                progress(job, job.maps()),
                progress(job, job.reduces()),
                job.state().isFinal() ? 1 : 0,
                state(job.state()),
                JobPriority.DEFAULT,
                job.user(),
                name,
                job.queue(),
                jobFile,
                page.orElse(job.job()));
        setStartTime(job.submitted());
        setFinishTime(job.state().isFinal() ? job.finished() : 0);
        setSchedulingInfo(job.job()
                + (job.waiting() == null ? "" : " waits for " + job.waiting().text()));
        if (job.failure() != null) {
            setFailureInfo(FailureText.of(job));
        }
        setNumUsedSlots(job.maps().running() + job.reduces().running());
        setNumReservedSlots(UNKNOWN);
        setUsedMem(UNKNOWN);
        setReservedMem(UNKNOWN);
        setNeededMem(UNKNOWN);
    }

    private static float progress(ClientProtocol.JobStatus job, StageProgress stage) {
        return job.state() == JobState.SUCCEEDED ? 1 : stage.tasks() == 0 ? 0 : (float) stage.fraction();
    }

    /** A job runs until its output is published or removed, since its client may then use the path. */
    private static State state(JobState state) {
        return switch (state) {
            case RESERVING -> State.PREP;
            case RUNNING, PREPARING, COMMITTING, ABORTING -> State.RUNNING;
            case SUCCEEDED -> State.SUCCEEDED;
            case FAILED -> State.FAILED;
            case KILLED -> State.KILLED;
        };
    }
}
