package io.rondo.jobmaster.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.base.wire.FeatureLevels;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.Choice;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.Replanning;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The job of a client up to 0.4.0 gets its stages from a worker. */
class ReplanningTest {
    private static final List<StageSpec> PLANNED = List.of(
            new StageSpec(StageKind.MAP.stage(0), "read", 1, List.of(), List.of(), false),
            new StageSpec(StageKind.MAP.stage(1), "read", 2, List.of(), List.of(StageKind.MAP.stage(0)), true));

    private final CoreDriver driver = new CoreDriver();

    private String submit(boolean finalised) {
        driver.clusterLevel = finalised ? JobLevel.CURRENT : JobLevel.LAST_UNSTATED;
        driver.changeLeader();
        driver.join("w");
        return driver.submit(Graphs.ofEarlierClient(CoreDriver.submission(3, 2, "rondo:/out")));
    }

    private AttemptId planningTask() {
        List<AttemptId> started = driver.join("w");
        assertEquals(
                List.of(Replanning.STAGE),
                started.stream().map(AttemptId::stage).toList());
        return started.get(0);
    }

    @Test
    void theChosenStagesReplaceTheSubmittedOnesAlsoForTheNextLeader() {
        String job = submit(true);
        Report planned = new Report.Planned(planningTask(), new Replanning(PLANNED).asChoice());
        driver.report("w", planned);
        driver.changeLeader();
        driver.report("w", driver.end(driver.join("w").get(0)));
        driver.report("w", planned); // a repeated report changes nothing
        driver.work("w");

        assertEquals(JobState.PREPARING, driver.status(job).state());
        assertEquals(PLANNED, driver.core.job(job).submission().stages().subList(1, 3));
        assertEquals(2, driver.core.job(job).manifests().size());
    }

    static List<Choice> invalidStages() {
        return List.of(
                new Replanning(PLANNED.subList(0, 1)).asChoice(),
                new Replanning(List.of(PLANNED.get(1), PLANNED.get(0))).asChoice(),
                new Choice(new byte[] {-1}, List.of()));
    }

    @ParameterizedTest
    @MethodSource("invalidStages")
    void stagesThatNoSubmissionMayHaveFailTheJob(Choice choice) {
        String job = submit(true);
        driver.report("w", new Report.Planned(planningTask(), choice));
        assertEquals("bad-submission", driver.status(job).failure().code());
    }

    @Test
    void beforeTheLevelIsFinalisedTheStagesStayButOnlyNewWorkersGetThem() {
        submit(false);
        driver.levels.put("0.4.0", new FeatureLevels(1, 5));
        assertEquals(List.of(), driver.join("0.4.0"));
        assertEquals(
                List.of(StageKind.MAP, StageKind.MAP),
                driver.join("w").stream().map(AttemptId::kind).toList());
    }
}
