package io.rondo.jobmaster.server.core;

import static io.rondo.jobmaster.server.core.Results.changed;
import static io.rondo.jobmaster.server.core.Results.only;
import static io.rondo.jobmaster.server.core.Results.unchanged;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.base.leader.Guard;
import io.rondo.base.leader.Guard.Condition;
import io.rondo.base.text.Quantities;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Acknowledged;
import io.rondo.jobmaster.server.core.JobRecord.AttemptEnd;
import io.rondo.jobmaster.server.core.JobRecord.AttemptEnded;
import io.rondo.jobmaster.server.core.JobRecord.Decided;
import io.rondo.jobmaster.server.core.JobRecord.OutputStep;
import io.rondo.jobmaster.server.core.JobRecord.StateChanged;
import io.rondo.jobmaster.server.core.JobRecord.StoreStepDone;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Moves a job from state to state. It looks at the job and takes the next step, so it can be called at any time, any
 * number of times, and after a change of leader.
 */
final class JobLifecycle {
    private final Workers workers;
    private final LiveProgress live;

    /** Whether the decisions are {@linkplain io.rondo.jobmaster.client.protocol.ExternalDecisions external}. */
    private final boolean proposes;

    JobLifecycle(Workers workers, LiveProgress live, boolean proposes) {
        this.proposes = proposes;
        this.workers = workers;
        this.live = live;
    }

    CommandResult<JobRecord, JobEffect> advance(Job job, long now) {
        if (job == null) {
            return unchanged();
        }
        return switch (job.state()) {
            case RESERVING -> job.allAt(OutputStep.RESERVED) ? move(job, JobState.RUNNING, now) : await(job);
            case RUNNING -> running(job, now);
            case PREPARING -> job.allAt(OutputStep.PREPARED) ? move(job, JobState.COMMITTING, now) : await(job);
            case COMMITTING -> committing(job, now);
            case ABORTING -> aborting(job, now);
            case SUCCEEDED, FAILED, KILLED -> unchanged();
        };
    }

    /** No attempt runs when the commit begins, so manifests and counters do not change during it. */
    private CommandResult<JobRecord, JobEffect> running(Job job, long now) {
        List<JobRecord> cancelled = Preemption.of(job, live, now);
        if (!cancelled.isEmpty()) {
            return changed(cancelled);
        }
        return job.schedule().allSettled() ? move(job, JobState.PREPARING, now) : unchanged();
    }

    /** Enters a state, and starts the store's work for it. */
    private CommandResult<JobRecord, JobEffect> move(Job job, JobState state, long now) {
        List<JobEffect> work = proposes && state == JobState.COMMITTING ? List.of() : storeWork(job, state);
        return changed(new StateChanged(job.id(), state, null, now), work.toArray(JobEffect[]::new));
    }

    /** Requests the store's missing work again, in case the effect was lost. */
    private static CommandResult<JobRecord, JobEffect> await(Job job) {
        return CommandResult.of(List.of(), storeWork(job, job.state()), new Acknowledged());
    }

    /** The store's work for a job that is in this state or enters it. */
    static List<JobEffect> storeWork(Job job, JobState state) {
        boolean outputs = job.anyInStore() && job.undecided();
        return switch (state) {
            case RESERVING -> work(job.store() == OutputStep.NONE, new JobEffect.ReserveInStore(job.id()));
            case PREPARING ->
                work(outputs && job.store() == OutputStep.RESERVED, new JobEffect.PrepareInStore(job.id()));
            case COMMITTING ->
                work(outputs && job.store() == OutputStep.PREPARED, new JobEffect.PublishInStore(job.id()));
            default -> List.of();
        };
    }

    private static List<JobEffect> work(boolean due, JobEffect effect) {
        return due ? List.of(effect) : List.of();
    }

    /** Whether an effect is still needed, as the job may have advanced. */
    static boolean isNeeded(JobEffect effect, Job job) {
        if (effect instanceof JobEffect.ReadSplits) {
            return job.runsTasks();
        }
        if (effect instanceof JobEffect.FinishInStore) {
            return job.state() == JobState.COMMITTING && job.committed()
                    || job.state() == JobState.ABORTING && job.aborted();
        }
        if (effect instanceof JobEffect.ProposeCommit) {
            return job.undecided() && job.state() == JobState.COMMITTING;
        }
        if (effect instanceof JobEffect.ReadDecision || effect instanceof JobEffect.ProposeAbort) {
            return job.undecided();
        }
        return storeWork(job, job.state()).stream().anyMatch(due -> due.getClass() == effect.getClass());
    }

    private CommandResult<JobRecord, JobEffect> committing(Job job, long now) {
        if (job.undecided() && proposes) {
            return only(new JobEffect.ProposeCommit(job.id()));
        }
        if (job.undecided()) {
            // With an output in Rondo's store, the namespace leader writes the decision; without one, this master does.
            return job.anyInStore() ? await(job) : decideCell(job, true);
        }
        if (job.aborted()) {
            return move(job, JobState.ABORTING, now);
        }
        if (job.anyInStore() && job.store() == OutputStep.PREPARED) {
            return changed(new StoreStepDone(job.id(), OutputStep.PUBLISHED, now));
        }
        if (job.allAt(OutputStep.CLEANED)) {
            return move(job, SinkRemoval.leftUnpublished(job) ? JobState.FAILED : JobState.SUCCEEDED, now);
        }
        return job.allAt(OutputStep.PUBLISHED) ? finishInStore(job) : unchanged();
    }

    private CommandResult<JobRecord, JobEffect> aborting(Job job, long now) {
        if (job.undecided()) {
            if (proposes) {
                return only(new JobEffect.ProposeAbort(job.id()));
            }
            return decideCell(job, false);
        }
        if (job.committed()) {
            return move(job, JobState.COMMITTING, now); // the job was already committed
        }
        List<JobRecord> cancelled = new ArrayList<>();
        for (Attempt attempt : job.running()) {
            if (attempt.id().kind() != StageKind.OUTPUT) {
                cancelled.add(cancelled(attempt, now));
            }
        }
        if (!cancelled.isEmpty()) {
            return changed(cancelled);
        }
        List<JobRecord> untouched = OutputActionPlanner.sinksToClean(job)
                .filter(output -> OutputActionPlanner.isUntouchedSink(job, output))
                .<JobRecord>mapToObj(output -> new JobRecord.OutputStepDone(job.id(), output, OutputStep.CLEANED, now))
                .toList();
        if (!untouched.isEmpty()) {
            return changed(untouched);
        }
        if (!job.allAt(OutputStep.CLEANED)) {
            return workers.userCodeStopped(job, now) ? finishInStore(job) : unchanged();
        }
        boolean killed = job.failure() != null
                && ErrorCode.KILLED.text().equals(job.failure().code());
        return move(job, killed ? JobState.KILLED : JobState.FAILED, now);
    }

    static JobRecord cancelled(Attempt attempt, long now) {
        return new AttemptEnded(attempt.id(), AttemptEnd.CANCELLED, "the job is ending", now);
    }

    private static CommandResult<JobRecord, JobEffect> finishInStore(Job job) {
        return job.store() == OutputStep.CLEANED
                        || OutputActionPlanner.sinksToClean(job).findAny().isPresent()
                ? unchanged()
                : only(new JobEffect.FinishInStore(job.id()));
    }

    private static CommandResult<JobRecord, JobEffect> decideCell(Job job, boolean commit) {
        Guard guard = new Guard(List.of(new Condition.WriteOnce(JobCore.cell(job.id()), JobCore.cellValue(commit))));
        RondoException refused = new RondoException(
                ErrorKind.RETRYABLE, ErrorCode.DECIDED_OTHERWISE, "The job was already decided otherwise.");
        return CommandResult.guarded(
                List.of(new Decided(job.id(), commit)),
                List.of(new JobEffect.Advance(job.id())),
                new Acknowledged(),
                guard,
                refused);
    }

    /**
     * Fails a job whose tasks fit no worker. All workers must have had time to register. A job that has started a task
     * waits for its worker to return.
     */
    List<JobRecord> refuseIfTooLarge(Job job, long now) {
        OptionalLong largest = job.state() == JobState.RUNNING ? workers.tooSmallFor(job) : OptionalLong.empty();
        if (largest.isEmpty() || job.hasStartedATask()) {
            return List.of();
        }
        String message = "The job asks for "
                + Quantities.bytes(job.submission().requests().memory())
                + " for each task, and the largest worker has " + Quantities.bytes(largest.getAsLong())
                + " for tasks. Lower rondo.task-memory, or add a larger worker.";
        return abort(job, new Failure("RESOURCE", "too-much-memory", message, "", "", "", ""), now);
    }

    /** Begins to abort a job, unless it is over or decided. */
    static List<JobRecord> abort(Job job, Failure failure, long now) {
        return job.isOver() || job.state() == JobState.ABORTING || !job.undecided()
                ? List.of()
                : List.of(new StateChanged(job.id(), JobState.ABORTING, TextLimits.shortened(failure), now));
    }

    /** Records a step that the store has done. */
    static List<JobRecord> stepDone(Job job, OutputStep step, long now) {
        return job.store().compareTo(step) < 0 ? List.of(new StoreStepDone(job.id(), step, now)) : List.of();
    }
}
