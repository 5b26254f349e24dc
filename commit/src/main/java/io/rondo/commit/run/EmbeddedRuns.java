package io.rondo.commit.run;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.commit.output.StepSupervisor;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ExternalDecisions;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment.RunOutput;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The runs of an embedded engine, between its client and its worker. Thread-safe. */
public final class EmbeddedRuns implements StepSupervisor {
    private final Map<String, MasteredRun> bySubmission = new ConcurrentHashMap<>();
    /** The submissions of the jobs whose end has not been seen. */
    private final Map<String, String> submissions = new ConcurrentHashMap<>();
    /** The ends of the jobs that the master has never had, since a recovery has done their work. */
    private final Map<String, JobStatus> ends = new ConcurrentHashMap<>();

    /**
     * Returns the job's id.
     *
     * @param submit gives the job to the master; not called if a recovery has done its work
     */
    public String start(RunStart start, JobSubmission submission, Supplier<String> submit) {
        Optional<JobStatus> done = start.done(submission);
        if (done.isPresent()) {
            ends.put(done.get().job(), done.get());
            return done.get().job();
        }
        bySubmission.put(submission.submission(), new MasteredRun(start.run(submission)));
        try {
            String job = submit.get();
            submissions.put(job, submission.submission());
            return job;
        } catch (RuntimeException e) {
            bySubmission.remove(submission.submission()).end();
            throw e;
        }
    }

    @Override
    public Report supervise(RunOutput step, JobSubmission submission, Steps steps) throws IOException {
        MasteredRun run = bySubmission.get(submission.submission());
        return run == null ? steps.take(step) : run.take(step, steps);
    }

    @Override
    public Optional<ExternalDecisions> decisions() {
        return Optional.of((job, commit, counters) -> {
            MasteredRun run = bySubmission.get(job.submission());
            return run == null ? commit : run.decide(commit, counters);
        });
    }

    /** Whether the job has ended without reaching the master. */
    public boolean hasEnded(String job) {
        return ends.containsKey(job);
    }

    /** The job's status. The engine asks for each job's until it is final. */
    public JobStatus status(String job, Supplier<JobStatus> ofMaster) {
        if (hasEnded(job)) {
            return ends.get(job);
        }
        try {
            JobStatus status = ofMaster.get();
            if (status.state().isFinal()) {
                forget(job);
            }
            return status;
        } catch (RondoException e) {
            if (e.kind() == ErrorKind.USER) { // it has left the history
                forget(job);
            }
            throw e;
        }
    }

    private synchronized void forget(String job) {
        Optional.ofNullable(submissions.remove(job)).map(bySubmission::remove).ifPresent(MasteredRun::end);
    }
}
