package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.BlockedNotes;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.OutputAction;
import io.rondo.jobmaster.server.core.JobRecord.OutputStep;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Decides which step of a sink or of an output on a foreign store is next. A worker runs it. A sink's steps run the
 * job's code, which can be read from the store only while the job's transaction there is open.
 *
 * <p>So a sink reserves after the store and cleans up before it. Files are no sinks, because the decision itself
 * publishes them. Cleaning may be abandoned; otherwise a mistyped host or a faulty committer would keep a job alive
 * forever.
 */
final class OutputActionPlanner {
    private OutputActionPlanner() {}

    /** How a job's note begins while this step keeps failing. */
    static String blocked(AttemptId step) {
        return Job.actionOf(step.task()) == OutputAction.PUBLISH ? BlockedNotes.PUBLICATION : BlockedNotes.CLEANING;
    }

    static boolean publishes(AttemptId attempt) {
        return attempt.kind() == StageKind.OUTPUT && Job.actionOf(attempt.task()) == OutputAction.PUBLISH;
    }

    /** Such a note is out of date once a step has succeeded. Another step that is still blocked writes it again. */
    static boolean saysBlocked(String note) {
        return BlockedNotes.isOne(note);
    }

    /** The next step; empty if none is due or the output is in Rondo's store. */
    static Optional<OutputAction> next(Job job, int output) {
        if (job.inStore(output) || job.outputRuns(output)) {
            return Optional.empty(); // one step at a time, so that a late reservation cannot follow the clean-up
        }
        OutputStep at = job.commitment().outputs().get(output);
        return switch (job.state()) {
            case RESERVING ->
                step(
                        at == OutputStep.NONE && (!job.isSink(output) || job.store() != OutputStep.NONE),
                        OutputAction.RESERVE);
            case PREPARING -> step(at == OutputStep.RESERVED, OutputAction.PREPARE);
            case COMMITTING -> committing(job, at);
            case ABORTING ->
                step(job.aborted() && at != OutputStep.CLEANED && !isUntouchedSink(job, output), OutputAction.CLEAN);
            default -> Optional.empty();
        };
    }

    /** The outputs that go to sinks and are not cleaned yet. */
    static IntStream sinksToClean(Job job) {
        List<OutputStep> steps = job.commitment().outputs();
        return IntStream.range(0, steps.size())
                .filter(output -> job.isSink(output) && steps.get(output) != OutputStep.CLEANED);
    }

    /** Whether no committer of the sink was ever called. */
    static boolean isUntouchedSink(Job job, int output) {
        return job.isSink(output)
                && job.outputTasks()
                                .at(Job.outputTask(output, OutputAction.RESERVE))
                                .tried()
                        == 0;
    }

    /** Such a sink may hold locks in another system, so the job waits until that can be reached. */
    static boolean cleansReservedSink(Job job, AttemptId id) {
        int output = Job.outputOf(id.task());
        return id.kind() == StageKind.OUTPUT
                && Job.actionOf(id.task()) == OutputAction.CLEAN
                && job.isSink(output)
                && job.commitment().outputs().get(output) != OutputStep.NONE;
    }

    private static Optional<OutputAction> committing(Job job, OutputStep at) {
        if (!job.committed()) {
            return Optional.empty();
        }
        // Nothing is cleaned before everything is published.
        return at == OutputStep.PREPARED
                ? Optional.of(OutputAction.PUBLISH)
                : step(at == OutputStep.PUBLISHED && job.allAt(OutputStep.PUBLISHED), OutputAction.CLEAN);
    }

    private static Optional<OutputAction> step(boolean due, OutputAction action) {
        return due ? Optional.of(action) : Optional.empty();
    }
}
