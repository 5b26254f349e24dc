package io.rondo.jobmaster.server.core;

import io.rondo.dfs.model.ChunkRef;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.Replanning;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.OutputAction;
import io.rondo.jobmaster.server.core.JobCommit.Outcome;
import io.rondo.jobmaster.server.core.JobGraph.Stage;
import io.rondo.jobmaster.server.core.JobRecord.OutputStep;
import io.rondo.jobmaster.server.core.StageSchedule.Readiness;
import io.rondo.jobmaster.server.core.StageTasks.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * All that the master knows of a job, as one immutable value. {@link JobChanges} makes the next value.
 *
 * @param number counts the jobs of a cluster in the order of their submission
 * @param outputTasks commit work on foreign stores, by {@link #outputTask}
 * @param workerFailures failures for which a worker is at fault, by worker
 * @param takenFrom when the last output was taken over from a worker that is being drained, by worker
 * @param version grows when there is news for clients
 * @param mapsVersion grows when there is news for tasks that fetch
 * @param firstAttempt the number of each task's first attempt, except in commit work; 0 unless the job was restarted
 */
record Job(
        String id,
        long number,
        JobSubmission submission,
        long submitted,
        CurrentState current,
        JobCommit commitment,
        JobStages stages,
        StageTasks outputTasks,
        Map<String, Integer> workerFailures,
        Map<String, Long> takenFrom,
        long version,
        long mapsVersion,
        int firstAttempt) {
    /** After this many failures on one worker, the job avoids it. */
    private static final int TOO_MANY_FAILURES = 3;

    static Job submitted(String id, long number, JobSubmission submission, long time) {
        return submitted(id, number, submission, time, 0);
    }

    static Job submitted(String id, long number, JobSubmission submission, long time, int firstAttempt) {
        int outputs = submission.outputs().size();
        return new Job(
                id,
                number,
                submission,
                time,
                CurrentState.first(time),
                JobCommit.open(outputs),
                JobStages.of(submission.stages()),
                StageTasks.of(firstTaskOf(outputs)),
                Map.of(),
                Map.of(),
                0,
                0,
                firstAttempt);
    }

    /** The job with the stages that its {@link Replanning} has chosen. No other task has run yet. */
    Job replanned(JobSubmission planned) {
        JobStages cut = JobStages.of(planned.stages()).with(Replanning.STAGE, tasks(Replanning.STAGE));
        return new Job(
                id,
                number,
                planned,
                submitted,
                current,
                commitment,
                cut,
                outputTasks,
                workerFailures,
                takenFrom,
                version,
                mapsVersion,
                firstAttempt);
    }

    /**
     * The job at another level, with none of its results. Its attempts get higher numbers than all before, whose staged
     * files and rows are still there, and whose reports may still arrive.
     */
    Job restarted(JobSubmission upgraded) {
        int tried = 0;
        for (Stage stage : graph().all()) {
            for (Task task : tasks(stage).tasks(Condition.TRIED)) {
                tried = Math.max(tried, task.tried());
            }
        }
        return new Job(
                id,
                number,
                upgraded,
                submitted,
                tried == 0 ? current : current.noted("The job has started again on the upgraded workers."),
                commitment,
                JobStages.of(upgraded.stages()),
                outputTasks,
                Map.of(),
                Map.of(),
                version,
                mapsVersion,
                firstAttempt + tried);
    }

    Job at(CurrentState next) {
        return new Job(
                id,
                number,
                submission,
                submitted,
                next,
                commitment,
                stages,
                outputTasks,
                workerFailures,
                takenFrom,
                version,
                mapsVersion,
                firstAttempt);
    }

    Job with(JobCommit next) {
        return new Job(
                id,
                number,
                submission,
                submitted,
                current,
                next,
                stages,
                outputTasks,
                workerFailures,
                takenFrom,
                version,
                mapsVersion,
                firstAttempt);
    }

    Job with(int stage, StageTasks next) {
        return stage == StageKind.OUTPUT.stage() ? with(stages, next) : with(stages.with(stage, next));
    }

    Job with(JobStages next) {
        return with(next, outputTasks);
    }

    private Job with(JobStages nextStages, StageTasks nextOutputTasks) {
        return new Job(
                id,
                number,
                submission,
                submitted,
                current,
                commitment,
                nextStages,
                nextOutputTasks,
                workerFailures,
                takenFrom,
                version,
                mapsVersion,
                firstAttempt);
    }

    Job with(Map<String, Integer> nextWorkerFailures, Map<String, Long> nextTakenFrom) {
        return new Job(
                id,
                number,
                submission,
                submitted,
                current,
                commitment,
                stages,
                outputTasks,
                nextWorkerFailures,
                nextTakenFrom,
                version,
                mapsVersion,
                firstAttempt);
    }

    Job versions(long newVersion, long newMapsVersion) {
        return new Job(
                id,
                number,
                submission,
                submitted,
                current,
                commitment,
                stages,
                outputTasks,
                workerFailures,
                takenFrom,
                newVersion,
                newMapsVersion,
                firstAttempt);
    }

    JobState state() {
        return current.state();
    }

    boolean isOver() {
        return current.state().isFinal();
    }

    /** Null unless the job failed or is failing. */
    Failure failure() {
        return current.failure();
    }

    /** Tasks of commit work are numbered by output, and for each output by action. */
    static int firstTaskOf(int output) {
        return output * OutputAction.values().length;
    }

    static int outputTask(int output, OutputAction action) {
        return firstTaskOf(output) + action.ordinal();
    }

    static int outputOf(int task) {
        return task / OutputAction.values().length;
    }

    static OutputAction actionOf(int task) {
        return OutputAction.values()[task % OutputAction.values().length];
    }

    JobGraph graph() {
        return stages.graph();
    }

    StageSchedule schedule() {
        return stages.schedule();
    }

    /** The numbers of all stages, with that of the commit work last. */
    int[] stageNumbers() {
        return IntStream.concat(graph().all().stream().mapToInt(Stage::number), IntStream.of(StageKind.OUTPUT.stage()))
                .toArray();
    }

    /** A stage that is skipped or does not exist has no tasks. */
    StageTasks tasks(int stage) {
        return stage == StageKind.OUTPUT.stage() ? outputTasks : stages.tasks(stage);
    }

    StageTasks tasks(Stage stage) {
        return stages.tasks(stage);
    }

    AttemptId nextAttempt(int stage, int task) {
        int first = stage == StageKind.OUTPUT.stage() ? 0 : firstAttempt;
        return new AttemptId(id, stage, task, first + tasks(stage).at(task).tried());
    }

    /** Whether it runs tasks or will do so. Afterwards only its commit or its abort is left. */
    boolean runsTasks() {
        return state() == JobState.RESERVING || state() == JobState.RUNNING;
    }

    boolean hasStartedATask() {
        return graph().all().stream().anyMatch(stage -> tasks(stage).count(Condition.TRIED) > 0);
    }

    /** Null if there is no such task. */
    Task task(AttemptId attempt) {
        return tasks(attempt.stage()).find(attempt.task());
    }

    /** Null if there is no such attempt, or it is no longer kept. */
    Attempt attempt(AttemptId id) {
        Task task = task(id);
        return task == null ? null : task.attempt(id);
    }

    /** The running attempts of all stages. */
    List<Attempt> running() {
        List<Attempt> all = new ArrayList<>();
        for (int stage : stageNumbers()) {
            all.addAll(running(tasks(stage)));
        }
        return all;
    }

    static List<Attempt> running(StageTasks tasks) {
        List<Attempt> all = new ArrayList<>();
        for (Task task : tasks.tasks(Condition.RUNNING)) {
            all.addAll(task.running());
        }
        return all;
    }

    boolean undecided() {
        return commitment.outcome() == Outcome.OPEN;
    }

    boolean committed() {
        return commitment.outcome() == Outcome.COMMITTED;
    }

    boolean aborted() {
        return commitment.outcome() == Outcome.ABORTED;
    }

    /** The last step of the transaction in Rondo's store. */
    OutputStep store() {
        return commitment.store();
    }

    boolean failsOn(String worker) {
        return workerFailures.getOrDefault(worker, 0) >= TOO_MANY_FAILURES;
    }

    boolean failsOnAny() {
        return workerFailures.keySet().stream().anyMatch(this::failsOn);
    }

    /** Whether the map outputs of a stage must be kept, and made again if they are lost. */
    boolean needs(int stage) {
        return state() == JobState.RUNNING && schedule().needs(stage);
    }

    /** The stages for which {@link #needs} holds. */
    List<Stage> needed() {
        return state() == JobState.RUNNING ? schedule().needed() : List.of();
    }

    /** The manifests of the finished tasks of all stages that write. */
    List<ChunkRef> manifests() {
        return stages.manifests(0, Integer.MAX_VALUE).manifests();
    }

    /** Whether commit work on this output is under way. */
    boolean outputRuns(int output) {
        for (OutputAction action : OutputAction.values()) {
            if (outputTasks.at(outputTask(output, action)).runs()) {
                return true;
            }
        }
        return false;
    }

    boolean isSink(int output) {
        return submission.outputs().get(output).isSink();
    }

    boolean inStore(int output) {
        return submission.outputs().get(output).inStore();
    }

    boolean anyInStore() {
        for (int i = 0; i < commitment.outputs().size(); i++) {
            if (inStore(i)) {
                return true;
            }
        }
        return false;
    }

    /** Whether all outputs have reached this step. */
    boolean allAt(OutputStep step) {
        boolean hasStep = anyInStore() || step == OutputStep.RESERVED || step == OutputStep.CLEANED;
        for (int i = 0; i < commitment.outputs().size(); i++) {
            if (!inStore(i) && commitment.outputs().get(i).compareTo(step) < 0) {
                return false;
            }
        }
        return !hasStep || store().compareTo(step) >= 0;
    }

    /** Whether a task that has failed may be retried now. */
    boolean mayTryAgain(long now) {
        return mayTryAgain(outputTasks, now)
                || Stream.of(Readiness.READY, Readiness.EARLY)
                        .flatMap(readiness -> schedule().all(readiness).stream())
                        .anyMatch(stage -> mayTryAgain(tasks(stage), now));
    }

    private static boolean mayTryAgain(StageTasks tasks, long now) {
        for (Task task : tasks.tasks(Condition.IDLE_AFTER_FAILURE)) {
            if (task.readyFor(now) >= 0) {
                return true;
            }
        }
        return false;
    }

    /** The sums of the counters of finished tasks. */
    CompactCounters counters() {
        return stages.counters();
    }
}
