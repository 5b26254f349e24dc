package io.rondo.jobmaster.server.core;

import static io.rondo.jobmaster.server.core.QueueCommands.set;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Submitted;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobWait;
import io.rondo.jobmaster.client.protocol.JobWait.Reason;
import io.rondo.jobmaster.client.protocol.QueueProtocol;
import io.rondo.jobmaster.client.protocol.QueueRule;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Rules of queues, slots that are taken back, and what jobs wait for. Workers have two slots. */
class QueuesTest {
    private final CoreDriver driver = new CoreDriver();

    private String submit(String person, String queue, int maps, int reduces, String... groups) {
        JobSubmission job = CoreDriver.submission(maps, reduces, "rondo:/" + driver.journal.records.size());
        String id = ((Submitted) driver.send(new JobCommand.Submit(Graphs.of(person, queue, job), 0, List.of(groups))))
                .job();
        driver.send(new JobCommand.StoreDone(id, JobRecord.OutputStep.RESERVED));
        return id;
    }

    private List<QueueRule> rules() {
        return ((QueueProtocol.QueueList) driver.send(new JobCommand.ListQueues()))
                .queues().stream().map(QueueProtocol.QueueInfo::rule).toList();
    }

    private static void assertRefused(String code, Executable call) {
        assertEquals(code, assertThrows(RondoException.class, call).code());
    }

    private Work poll(String worker, List<AttemptId> running) {
        return driver.work(worker, 2, false, running, List.of());
    }

    private static List<String> jobsOf(Work work) {
        return work.start().stream().map(one -> one.attempt().job()).toList();
    }

    @Test
    void rulesAddUpAndSurviveTheLeader() {
        driver.send(set("user.ann share=3"));
        driver.send(set("user.* limit=0 share=2"));
        driver.send(set("user.ann priority=-1"));
        List<QueueRule> expected =
                List.of(new QueueRule("user.*", 2, 0, 0, "*"), new QueueRule("user.ann", 3, 0, -1, "*"));

        driver.changeLeader();
        assertEquals(expected, rules());

        List<byte[]> pages = new ArrayList<>();
        driver.core.capture().writeTo(pages::add);
        driver.core = new CoreDriver().core;
        driver.core.restore(pages.iterator());
        assertEquals(expected, rules());
    }

    @Test
    void aQueueTakesJobsOfItsSubmittersAlone() {
        driver.send(set("etl submitters=ann,@data"));
        assertEquals("etl", driver.status(submit("ann", "etl", 1, 0)).queue());
        assertEquals("etl", driver.status(submit("bob", "etl", 1, 0, "data")).queue());
        assertRefused("access-denied", () -> submit("@data", "etl", 1, 0, "ann"));
        assertRefused("access-denied", () -> submit("eve", "user.ann", 1, 0));
        assertRefused("access-denied", () -> submit("eve", "user.eve2", 1, 0));
        assertRefused("no-such-queue", () -> submit("eve", "mine", 1, 0));
    }

    @Test
    void aQueueWithJobsAndRulesBeyondAJournalEntryChangeNothing() {
        driver.send(set("etl"));
        submit("ann", "etl", 1, 0);
        assertRefused("queue-in-use", () -> driver.send(QueueCommands.remove("etl")));
        assertRefused("too-many-queues", () -> driver.send(set("all submitters=ann" + ",bob".repeat(20_000))));
        assertEquals(List.of("etl"), rules().stream().map(QueueRule::name).toList());
    }

    @Test
    void aFloodOfJobsLeavesMemoryForOtherPeople() {
        driver.heapBytes = 1 << 20;
        driver.changeLeader();
        assertRefused("too-many-jobs", () -> IntStream.range(0, 1_000).forEach(i -> submit("eve", "", 1, 0)));
        assertEquals(JobState.RUNNING, driver.status(submit("ann", "", 100, 1)).state());
    }

    @Test
    void aJobSaysWhatItWaitsFor() {
        String first = submit("ann", "", 5, 0);
        assertEquals(
                new JobWait(Reason.NO_WORKERS, 5, "a worker: there is none"),
                driver.status(first).waiting());
        driver.join("w");
        assertEquals(Reason.OWN_TASKS, driver.status(first).waiting().reason());
        String second = submit("bob", "", 1, 0);
        assertEquals(
                new JobWait(Reason.SLOTS, 1, "slots: user.ann uses 2 of 2"),
                driver.status(second).waiting());
        driver.send(set("user.ann priority=1"));
        assertEquals(
                "slots: user.ann has a higher priority",
                driver.status(second).waiting().text());
        driver.send(set("user.ann limit=2"));
        assertEquals(
                "its queue: user.ann has a limit of 2 slots",
                driver.status(first).waiting().text());
        AttemptId task = driver.join("v").get(0);
        assertNull(driver.status(second).waiting());
        driver.report("v", CoreDriver.failed(task, ErrorKind.RETRYABLE, "bad disk"));
        assertEquals(Reason.RETRY, driver.status(second).waiting().reason());
        List.of("v", "w").forEach(worker -> driver.send(new JobCommand.Drain(worker, true)));
        assertEquals(Reason.NO_WORKERS, driver.status(second).waiting().reason());
    }

    @Test
    void aReduceInTheOnlySlotOfItsQueueLetsALostMapRunAgain() {
        driver.send(set("user.ann limit=1"));
        submit("ann", "", 1, 2);
        AttemptId map = driver.join("w").get(0);
        driver.report("w", CoreDriver.done(map));
        AttemptId reduce = driver.poll("w").get(0);
        submit("ann", "", 1, 0);

        driver.report("w", new Report.FetchFailed(reduce, map, "gone", true, "w"));

        assertEquals(List.of(new AttemptId(map.job(), map.stage(), 0, 1)), driver.poll("w", reduce));
        assertEquals(List.of(), driver.join("v"));
    }

    /** Leaves a slow map at w, and returns its speculative attempt at v. Two slots are free. */
    private AttemptId speculate() {
        submit("ann", "", 2, 0);
        List<AttemptId> maps = driver.join("w");
        driver.report("w", driver.end(maps.get(0)), new Report.Progress(maps.get(1), 0.1, Map.of()));
        driver.pass(4_000);
        return driver.join("v").get(0);
    }

    @Test
    void aSpeculativeAttemptGivesItsSlotBackOnlyWhenSlotsAreMissing() {
        AttemptId second = speculate();
        submit("bob", "", 2, 0);
        driver.tick();
        assertTrue(driver.core.job(second.job()).attempt(second).running());

        submit("eve", "", 1, 0);
        driver.tick();

        Work work = poll("v", List.of(second));
        assertEquals(List.of(second), work.cancel());
        assertEquals(2, work.start().size());
    }

    @Test
    void aSpeculativeAttemptGivesWayUnderItsQueuesLimit() {
        driver.send(set("user.ann limit=2"));
        AttemptId second = speculate();
        String next = submit("ann", "", 1, 0);
        assertEquals(List.of(), driver.poll("v", second));
        driver.tick();
        assertEquals(List.of(next), jobsOf(poll("v", List.of(second))));
    }

    @Test
    void aSpeculativeAttemptThatHasOvertakenStays() {
        AttemptId second = speculate();
        driver.report("v", new Report.Progress(second, 0.5, Map.of()));
        submit("bob", "", 9, 0);
        driver.tick();
        assertEquals(List.of(), poll("v", List.of(second)).cancel());
    }

    @Test
    void prefetchedMapsThatAreStuckBehindLongOnesAreTakenBack() {
        submit("eve", "", 1_000, 0);
        List<AttemptId> maps = driver.join("w");
        while (maps.size() < 10) {
            maps.forEach(map -> driver.report("w", driver.end(map)));
            maps = driver.poll("w");
        }
        String other = submit("ann", "", 1, 0);
        driver.pass(4_000);

        assertEquals(maps.subList(2, maps.size()), poll("w", maps).cancel());
        driver.report("w", driver.end(maps.get(0)));
        assertEquals(List.of(other), jobsOf(poll("w", maps.subList(1, 2))));
    }

    @Test
    void roomUnderALimitWakesAWorkerThatCanUseIt() {
        driver.send(set("user.ann limit=1"));
        submit("ann", "", 2, 0);
        AttemptId map = driver.join("w").get(0);
        driver.join("v");
        driver.send(new JobCommand.Drain("w", true));
        driver.report("w", driver.end(map));

        List<JobEffect> effects =
                driver.core.decide(new JobCommand.Tick(), driver.now).effects();
        assertTrue(effects.contains(new JobEffect.Wake(Set.of(), Set.of("v"))), effects::toString);
    }

    @Test
    void aLoweredLimitHoldsForAJobWithEarlyReduces() {
        int early = 200;
        Demand job = new Demand(3, early, early, 0, 1_000, 0, 1, 1);
        assertEquals(0, job.room(job, 0));
        assertEquals(1, job.room(job, 4));
    }
}
