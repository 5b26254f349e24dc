package io.rondo.commit.output;

import io.rondo.jobmaster.client.protocol.ExternalDecisions;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment.RunOutput;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.io.IOException;
import java.util.Optional;

/** Stands between a master's orders and the steps of outputs, where the master's journal does not outlive its process. */
public interface StepSupervisor {
    /** For a cluster: takes each step as it is ordered. */
    StepSupervisor NONE = (step, submission, steps) -> steps.take(step);

    /** What a worker can do for one job. */
    interface Steps {
        /** Takes a step of a directory or a sink, and reports its failure too. */
        Report take(RunOutput step);
    }

    Report supervise(RunOutput step, JobSubmission submission, Steps steps) throws IOException;

    /** Where the master has its jobs decided; empty if it decides them in its own journal. */
    default Optional<ExternalDecisions> decisions() {
        return Optional.empty();
    }
}
