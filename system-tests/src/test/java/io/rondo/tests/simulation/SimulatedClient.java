package io.rondo.tests.simulation;

import static io.rondo.tests.simulation.SimulatedFailures.watched;

import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Submitted;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.QueueProtocol;
import io.rondo.jobmaster.client.protocol.QueueRule;
import io.rondo.jobmaster.server.core.JobCommand;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Submits one job, perhaps kills it, and waits for its end. After a crash it submits the same job again. */
final class SimulatedClient extends SimulatedDaemon {
    private static final int TIMEOUT_MILLIS = 15_000;
    private static final int PAUSE_MILLIS = 50;
    private static final int MAX_DELAY_MILLIS = 25_000;

    private final JobSubmission submission;
    private final long submitsAt;
    /** Whether it kills the job, and whether it does so during the commit. */
    private final boolean kills;

    private final boolean killsLate;
    private SimulatedLeaderClient<MasterDaemon> masters;
    private String job;
    private JobStatus last;

    SimulatedClient(SimulatedCluster world, String name, JobSubmission submission) {
        super(world, name);
        this.submission = submission;
        this.submitsAt = simulation.now() + simulation.below(MAX_DELAY_MILLIS);
        this.kills = simulation.onceIn(6);
        this.killsLate = simulation.onceIn(6);
    }

    @Override
    void begin() {
        masters = new SimulatedLeaderClient<>(this, world.masters);
        after(submitsAt - simulation.now(), QueueRule.isPersonal(submission.queue()) ? this::submit : this::setQueue);
        if (kills) {
            between(1_000, 2 * MAX_DELAY_MILLIS, this::kill);
        }
    }

    @Override
    void ended() {
        // the job continues
    }

    /** A leader that had lost the acknowledged rule would refuse the job. */
    private void setQueue() {
        QueueRule rule = new QueueRule(
                submission.queue(), 1 + simulation.below(3), 1 + simulation.below(2), simulation.below(3) - 1, "u,v");
        JobCommand rules = new JobCommand.ChangeQueues(new QueueProtocol.ChangeQueues(List.of(rule), List.of(), false));
        change(rules).whenComplete(watched((answer, failure) -> {
            if (failure == null) {
                between(1, 5_000, this::submit);
            } else {
                again(failure, this::setQueue);
            }
        }));
    }

    private void submit() {
        change(new JobCommand.Submit(submission)).whenComplete(watched((answer, failure) -> {
            if (failure == null) {
                submitted(((Submitted) answer).job());
            } else {
                again(failure, this::submit);
            }
        }));
    }

    private CompletableFuture<Object> change(JobCommand command) {
        return masters.change(TIMEOUT_MILLIS, (master, stamp) -> master.change(command, stamp));
    }

    private void submitted(String id) {
        if (job != null && !job.equals(id)) {
            throw SimulationInvariants.violated("one submission, two jobs: " + job + " and " + id, null);
        }
        job = id;
        watch();
    }

    private void again(Throwable failure, Runnable call) {
        if (!SimulatedFailures.passing(failure)) {
            throw SimulationInvariants.violated("a client was refused", failure);
        }
        after(PAUSE_MILLIS, call);
    }

    private void watch() {
        long known = last == null ? -1 : last.version();
        masters.call(TIMEOUT_MILLIS, master -> master.watch(job, known)).whenComplete(watched((answer, failure) -> {
            if (failure != null) {
                again(failure, this::watch);
                return;
            }
            last = (JobStatus) answer;
            world.invariants.told(last);
            if (!over()) {
                if (killsLate && (last.state() == JobState.PREPARING || last.state() == JobState.COMMITTING)) {
                    kill();
                }
                watch();
            }
        }));
    }

    private void kill() {
        if (job == null) {
            after(1_000, this::kill);
            return;
        }
        change(new JobCommand.Kill(job, "enough", "ann")).whenComplete(watched((answer, failure) -> {
            if (failure == null) {
                world.invariants.told((JobStatus) answer);
            } else {
                again(failure, this::kill);
            }
        }));
    }

    JobSubmission submission() {
        return submission;
    }

    /** Whether it knows the end of its job. */
    boolean over() {
        return last != null && last.state().isFinal();
    }

    @Override
    public String toString() {
        return name + " waits for " + (job == null ? "its submission" : job + ", which is " + last);
    }
}
