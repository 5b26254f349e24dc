package io.rondo.worker.attempt;

import io.rondo.base.fault.FaultPoint;
import io.rondo.commit.output.ChosenManifests;
import io.rondo.commit.output.ClusterClaim;
import io.rondo.engine.planned.io.Participant;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.jobmaster.client.protocol.JobFile;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment.RunOutput;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.OutputAction;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** Runs one step of a sink's commit where the job's tasks run, since the committer is the job's own code. */
final class SinkStep {
    private SinkStep() {}

    /**
     * The first output of a group of joint sinks takes the steps for all of them, and the others have nothing to do.
     */
    static Report run(RunOutput step, JobCode code, AttemptEnvironment environment) {
        String job = code.submission().uniqueName(step.attempt().job());
        // Nothing may stop a commit that is decided, and no step runs here.
        JobPlan plan =
                step.action() == OutputAction.RESERVE ? code.planOfTask(code.loader()) : code.plan(code.loader());
        Supplier<ClusterClaim> claim =
                () -> ClusterClaim.ofSinks(plan, code.submission().outputs(), step.output());
        String receipt = Participant.of(plan, job).stream()
                .filter(sinks -> sinks.outputs().get(0) == step.output())
                .findFirst()
                .map(sinks -> call(sinks, step, claim, code.file(), environment))
                .orElse("");
        return new Report.OutputDone(step.attempt(), receipt);
    }

    private static String call(
            Participant sinks,
            RunOutput step,
            Supplier<ClusterClaim> claim,
            JobFile file,
            AttemptEnvironment environment) {
        String receipt = "";
        switch (step.action()) {
            case RESERVE -> {
                FaultPoint.SINK_RESERVING.reached();
                sinks.reserve(step.call(), claim.get().line(), Objects.requireNonNullElse(file.memos(), List.of()));
                FaultPoint.SINK_RESERVED.reached();
            }
            case PREPARE -> {
                List<Map<Integer, String>> receipts = receipts(step, environment);
                FaultPoint.SINK_PREPARING.reached();
                receipt = sinks.prepare(step.call(), receipts);
                FaultPoint.SINK_PREPARED.reached();
            }
            case PUBLISH -> {
                FaultPoint.SINK_PUBLISHING.reached();
                sinks.publish(step.call(), step.committed().orElseThrow());
                FaultPoint.SINK_PUBLISHED.reached();
            }
            case CLEAN -> {
                FaultPoint.SINK_CLEANING.reached();
                sinks.clean(step.call(), step.committed());
                FaultPoint.SINK_CLEANED.reached();
            }
        }
        return receipt;
    }

    private static List<Map<Integer, String>> receipts(RunOutput step, AttemptEnvironment environment) {
        List<Map<Integer, String>> receipts = new ArrayList<>();
        ChosenManifests.read(
                environment.master(),
                environment.store(),
                step.attempt().job(),
                manifest -> receipts.add(Map.copyOf(manifest.receipts())));
        return receipts;
    }
}
