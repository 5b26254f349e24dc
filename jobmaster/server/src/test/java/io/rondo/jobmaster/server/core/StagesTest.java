package io.rondo.jobmaster.server.core;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.Choice;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageStatus;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Manifests;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocation;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocations;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Work;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Jobs of several stages, step by step. Workers have one slot, and each is on a host of its own. */
class StagesTest {
    private static final int MAP = StageKind.MAP.stage();
    private static final int MAP2 = StageKind.MAP.stage(1);
    private static final int REDUCE = StageKind.REDUCE.stage();
    private static final int REDUCE2 = StageKind.REDUCE.stage(1);
    private static final int PLAN = StageKind.PLAN.stage();

    private final CoreDriver driver = new CoreDriver();
    private final Map<String, List<AttemptId>> running = new HashMap<>();
    private final Map<String, List<AttemptId>> held = new HashMap<>();

    private static StageSpec stage(int number, int tasks, Integer... reads) {
        return new StageSpec(number, "", tasks, List.of(reads), List.of(), number != PLAN);
    }

    private static StageSpec awaiting(int awaited, StageSpec stage) {
        return new StageSpec(stage.number(), "", stage.tasks(), stage.reads(), List.of(awaited), stage.writes());
    }

    private void submitWithLowerPriority(int maps) {
        driver.send(QueueCommands.set("user.other priority=-1"));
        driver.submit(Graphs.of("other", "", CoreDriver.submission(maps, 0, "rondo:/other")));
    }

    private String chain() {
        return driver.submit(stage(MAP, 1), stage(REDUCE, 1, MAP), stage(REDUCE2, 1, REDUCE));
    }

    /** Polls, and checks the names of the attempts that the worker is given. Returns the first, or null. */
    private AttemptId gets(String worker, String... names) {
        List<AttemptId> here = running.computeIfAbsent(worker, name -> new ArrayList<>());
        Work work = driver.work(worker, 1, true, here, held.computeIfAbsent(worker, name -> new ArrayList<>()));
        List<AttemptId> given = work.start().stream().map(Assignment::attempt).toList();
        here.removeAll(work.cancel());
        here.addAll(given);
        assertEquals(List.of(names), given.stream().map(AttemptId::name).toList());
        return given.isEmpty() ? null : given.get(0);
    }

    private AttemptId finishes(String worker, AttemptId id) {
        driver.report(worker, driver.end(id));
        running.get(worker).remove(id);
        held.get(worker).add(id);
        return id;
    }

    private AttemptId runs(String worker, String name) {
        return finishes(worker, gets(worker, name));
    }

    private void cannotFetch(AttemptId reader, AttemptId output, String holder) {
        driver.report("w", new Report.FetchFailed(reader, output, "damaged", true, holder));
    }

    /** Lets all other workers be lost, while this one is given nothing. */
    private void onlySurvivor(String worker) {
        for (int i = 0; i < 3; i++) {
            driver.work(worker, 0, false, running.get(worker), List.of());
            driver.pass(CoreDriver.TIMEOUT / 2);
        }
    }

    private Attempt.State state(AttemptId id) {
        return driver.core.job(id.job()).attempt(id).state();
    }

    private MapLocations locate(String job, int stage) {
        return (MapLocations) driver.send(LocationReader.request(job, stage));
    }

    private void commits(String job, AttemptId... writers) {
        assertEquals(JobState.PREPARING, driver.status(job).state());
        assertEquals(
                Stream.of(writers).map(CoreDriver::manifest).toList(),
                ((Manifests) driver.send(new JobCommand.ListManifests(job, 0))).manifests());
    }

    @Test
    void noFinishedTaskOfAnyStageRunsAgainAfterAChangeOfLeader() {
        String job = chain();
        AttemptId map = runs("w", "map-00000-0");
        driver.changeLeader();
        AttemptId reduce = runs("w", "reduce-00000-0");
        driver.changeLeader();
        commits(job, map, reduce, runs("w", "reduce2-00000-0"));
    }

    @Test
    void anOutputThatNobodyNeedsIsNotMadeAgain() {
        String job = chain();
        AttemptId map = runs("v", "map-00000-0");
        AttemptId reduce = runs("w", "reduce-00000-0");
        onlySurvivor("w");
        commits(job, map, reduce, runs("w", "reduce2-00000-0"));
    }

    @Test
    void aLossSpreadsUpTheGraphAndTheWaitingTaskGivesUpTheOnlySlot() {
        String job = chain();
        runs("v", "map-00000-0");
        runs("v", "reduce-00000-0");
        AttemptId waiting = gets("w", "reduce2-00000-0");
        driver.report("w", new Report.Progress(waiting, Math.nextUp(Report.Progress.FETCHING), Map.of()));
        onlySurvivor("w");
        assertEquals(Attempt.State.CANCELLED, state(waiting));
        commits(job, runs("w", "map-00000-1"), runs("w", "reduce-00000-1"), runs("w", "reduce2-00000-1"));
        assertEquals(Map.of("records", 2L), driver.status(job).counters());
    }

    @Test
    void aTaskThatHasFetchedAllGoesOnAndTheCommitDoesNotWaitForLostOutputs() {
        String job = chain();
        AttemptId map = runs("v", "map-00000-0");
        AttemptId reduce = runs("v", "reduce-00000-0");
        AttemptId last = gets("w", "reduce2-00000-0");
        driver.report("w", new Report.Progress(last, 0.5, Map.of()));
        onlySurvivor("w");
        AttemptId again = gets("x", "map-00000-1");
        finishes("w", last);
        finishes("x", again);
        assertEquals(Attempt.State.CANCELLED, state(again));
        commits(job, map, reduce, last);
        assertEquals(Map.of("records", 2L), driver.status(job).counters());
        assertEquals(1, driver.status(job).maps().done());
    }

    @Test
    void aWaitingReduceSharesItsSlotOnlyWithWhatItReads() {
        driver.submit(stage(MAP, 1), stage(REDUCE, 1, MAP), stage(MAP2, 1));
        submitWithLowerPriority(1);
        AttemptId map = runs("w", "map-00000-0");
        AttemptId reduce = gets("w", "reduce-00000-0");
        cannotFetch(reduce, map, "w");
        runs("w", "map-00000-1");
        gets("w");
        assertEquals(Attempt.State.RUNNING, state(reduce));
    }

    @Test
    void aMapThatWaitsForALostOutputGivesUpItsSlot() {
        String job = driver.submit(stage(MAP, 1), awaiting(MAP, stage(MAP2, 1)));
        AttemptId small = runs("w", "map-00000-0");
        cannotFetch(gets("w", "map2-00000-0"), small, "w");
        commits(job, runs("w", "map-00000-1"), runs("w", "map2-00000-1"));
    }

    @Test
    void noMapIsPrefetchedBehindTheReduceOfAnotherJob() {
        driver.submit(stage(MAP, 100), stage(REDUCE, 1, MAP));
        submitWithLowerPriority(100);
        driver.work("w", 101, true, List.of(), List.of())
                .start()
                .forEach(map -> driver.report("w", driver.end(map.attempt())));
        AttemptId reduce =
                driver.work("w", 1, false, List.of(), List.of()).start().get(0).attempt();
        assertEquals("reduce-00000-0", reduce.name());
        assertEquals(
                List.of(),
                driver.work("w", 1, false, List.of(reduce), List.of()).start());
        assertEquals(1, driver.core.state().atWorkers().running("w").size());
    }

    @Test
    void aStageStartsEarlyOnlyIfAllAboveTheStageThatItReadsIsComplete() {
        driver.submit(stage(MAP, 1), stage(REDUCE, 2, MAP), stage(REDUCE2, 1, REDUCE));
        AttemptId map = runs("w", "map-00000-0");
        AttemptId first = gets("w", "reduce-00000-0");
        AttemptId second = gets("v", "reduce-00001-0");
        finishes("w", first);
        cannotFetch(second, map, "w");
        AttemptId again = gets("w", "map-00000-1");
        gets("x");
        finishes("w", again);
        gets("x", "reduce2-00000-0");
    }

    @Test
    void aChoiceOutlastsItsWorkerAndTheLeaderAndSkipsStages() {
        String job = driver.submit(
                stage(MAP, 1),
                stage(PLAN, 1, MAP),
                awaiting(PLAN, stage(REDUCE, 5, MAP)),
                awaiting(PLAN, stage(MAP2, 1)));
        AttemptId map = runs("v", "map-00000-0");
        AttemptId plan = gets("v", "plan-00000-0");
        gets("w");
        driver.report("v", new Report.Planned(plan, new Choice(new byte[] {7}, List.of(REDUCE))));
        driver.changeLeader();
        onlySurvivor("w");
        assertArrayEquals(new byte[] {7}, locate(job, PLAN).choice().content());
        assertTrue(locate(job, REDUCE).skipped());
        assertEquals(
                List.of(false, false, true, false),
                driver.status(job).stages().stream().map(StageStatus::skipped).toList());
        commits(job, map, runs("w", "map2-00000-0"));
    }

    @Test
    void aDrainedWorkerHandsOverOnlyTheOutputsThatAreNeeded() {
        String job = chain();
        runs("v", "map-00000-0");
        AttemptId reduce = runs("v", "reduce-00000-0");
        assertFalse(driver.leaving("v").left());
        assertEquals(
                List.of(reduce),
                driver.work("w", 0, true, List.of(), List.of()).take().stream()
                        .map(MapLocation::attempt)
                        .toList());
        driver.report("w", new Report.MapOutputAccepted(reduce, "v", 1));
        assertTrue(driver.leaving("v").left());
        assertEquals(
                "w",
                LocationReader.maps(job, REDUCE, locate(job, REDUCE)).get(0).worker());
    }

    @Test
    void theMapsOfEachStageRunNearTheirOwnSplits() {
        String job = driver.submit(stage(MAP, 1), stage(MAP2, 3));
        driver.send(new JobCommand.SplitsKnown(job, List.of(List.of("v"), List.of("v"), List.of("w"), List.of("v"))));
        runs("v", "map-00000-0");
        gets("w", "map2-00001-0");
    }

    @Test
    void aSlowTaskOfALaterStageGetsASecondAttempt() {
        driver.submit(stage(MAP, 1), stage(REDUCE, 1, MAP), stage(REDUCE2, 2, REDUCE));
        Stream.of("map-00000-0", "reduce-00000-0", "reduce2-00000-0").forEach(name -> runs("w", name));
        gets("w", "reduce2-00001-0");
        driver.pass(2 * Speculation.MIN_MILLIS);
        gets("v", "reduce2-00001-1");
    }

    @Test
    void aReduceThatGivesOtherRecordsWhenItRunsAgainFailsTheJob() {
        String job = chain();
        runs("w", "map-00000-0");
        AttemptId reduce = runs("w", "reduce-00000-0");
        cannotFetch(gets("w", "reduce2-00000-0"), reduce, "w");
        AttemptId again = gets("w", "reduce-00000-1");
        driver.report("w", new Report.MapDone(again, 99, Map.of(), CoreDriver.manifest(again)));
        assertEquals("non-deterministic", driver.status(job).failure().code());
    }

    @Test
    @Tag("full")
    void theManifestsOfTheLongestChainComeInPages() {
        String job = driver.submit(IntStream.range(0, StageSpec.MAX_STAGES)
                .mapToObj(i -> i == 0
                        ? stage(MAP, 7)
                        : stage(StageKind.REDUCE.stage(i), 7, i == 1 ? MAP : StageKind.REDUCE.stage(i - 1)))
                .toArray(StageSpec[]::new));
        driver.work("w", 0, true, List.of(), List.of());
        driver.work("w");
        Manifests first = (Manifests) driver.send(new JobCommand.ListManifests(job, 0));
        Manifests rest = (Manifests) driver.send(new JobCommand.ListManifests(job, first.next()));
        assertEquals(
                7 * StageSpec.MAX_STAGES,
                Set.copyOf(driver.core.job(job).manifests()).size());
        assertEquals(
                driver.core.job(job).manifests(),
                Stream.concat(first.manifests().stream(), rest.manifests().stream())
                        .toList());
        assertTrue(rest.next() < 0);
    }

    @Test
    void reportsThatDoNotFitTheirStageAreRefused() {
        String job = driver.submit(stage(MAP, 1), stage(PLAN, 1, MAP), stage(REDUCE, 1, MAP));
        AttemptId map = gets("w", "map-00000-0");
        refused(CoreDriver.prepared(map));
        refused(new Report.MapDone(map, 0, Map.of(), null));
        refused(new Report.Planned(map, new Choice(new byte[0], List.of())));
        finishes("w", map);
        AttemptId plan = gets("w", "plan-00000-0");
        refused(CoreDriver.prepared(plan));
        refused(CoreDriver.done(plan));
        refused(new Report.Planned(plan, null));
        refused(new Report.Planned(plan, new Choice(new byte[Choice.MAX_BYTES + 1], List.of())));
        Stream.of(MAP, PLAN, REDUCE, -1)
                .forEach(skipped -> refused(new Report.Planned(plan, new Choice(new byte[0], List.of(skipped)))));
        refused(new Report.MapDone(gets("v", "reduce-00000-0"), 0, Map.of(), CoreDriver.manifest(map)));
        assertThrows(RondoException.class, () -> locate(job, MAP2));
    }

    private void refused(Report report) {
        assertEquals(
                "bad-request",
                assertThrows(RondoException.class, () -> driver.report("w", report))
                        .code());
    }

    @Test
    void graphsThatCannotRunAreRefused() {
        StageSpec map = stage(MAP, 1);
        refusedAs("map is there twice", map, map);
        refusedAs("reduce needs a stage that does not come before it", stage(REDUCE, 1, MAP), map);
        refusedAs("map needs a stage", awaiting(MAP, map));
        refusedAs("map2 reads a shuffle", map, stage(MAP2, 1, MAP));
        refusedAs("map2 has -1 tasks", map, stage(MAP2, -1));
        refusedAs("reduce reads nothing", stage(REDUCE, 1));
        refusedAs("plan must have one task", map, stage(PLAN, 2, MAP));
        refusedAs("reduce reads a planning stage", map, stage(PLAN, 1, MAP), stage(REDUCE, 1, PLAN));
        refusedAs("output is commit work", stage(StageKind.OUTPUT.stage(), 1));
        refusedAs("the limit is 500", Collections.nCopies(501, map).toArray(StageSpec[]::new));
    }

    private void refusedAs(String reason, StageSpec... stages) {
        String message =
                assertThrows(RondoException.class, () -> driver.submit(stages)).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
