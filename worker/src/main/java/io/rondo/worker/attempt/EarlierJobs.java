package io.rondo.worker.attempt;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.engine.planned.job.JobPlanner;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.planned.stage.PhysicalPlanner;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.JobFile;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.Replanning;
import io.rondo.jobmaster.client.protocol.StageNumbers;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.util.ArrayList;
import java.util.List;

/** Gives a physical plan to the job of a client up to 0.4.0, which has stored none. Each process does so once. */
final class EarlierJobs {
    private EarlierJobs() {}

    /** Throws USER {@code wrong-version} unless the master and all other workers agree with the plan. */
    static JobFile migrate(JobSubmission job, JobFile file, JobPlan plan) {
        if (file.sizes() == null || !job.statesLevel()) {
            throw refusal("an earlier master has accepted it. Submit it again once all masters are upgraded.");
        }
        StageGraph graph = PhysicalPlanner.plan(plan, file.sizes().migrated(), job.level());
        if (!Replanning.isUsedBy(job) && !structure(specs(graph, file)).equals(structure(job.stages()))) {
            throw refusal(
                    "has other stages than this version gives it. Upgrade the client, or submit it again once the upgrade is finalised.");
        }
        List<List<InputSplit>> byInput = new ArrayList<>();
        plan.inputs().forEach(input -> byInput.add(new ArrayList<>()));
        file.splits().forEach(split -> byInput.get(split.input()).add(split));
        return new JobFile(
                JobPlanner.inOrder(graph, byInput), null, file.positions(), file.replacedInputs(), graph.physical());
    }

    /** Runs the task of {@link Replanning#STAGE}. */
    static Report replan(AttemptId attempt, JobCode code) {
        return new Report.Planned(attempt, new Replanning(specs(code.graph(code.loader()), code.file())).asChoice());
    }

    private static List<StageSpec> specs(StageGraph graph, JobFile file) {
        return new StageNumbers(graph).specs(!file.positions().isEmpty());
    }

    private static List<StageSpec> structure(List<StageSpec> stages) {
        return stages.stream()
                .map(stage ->
                        new StageSpec(stage.number(), "", stage.tasks(), stage.reads(), stage.awaits(), stage.writes()))
                .toList();
    }

    private static RondoException refusal(String causeAndRemedy) {
        return RondoException.user(
                ErrorCode.WRONG_VERSION, "The job comes from an earlier client, and " + causeAndRemedy);
    }
}
