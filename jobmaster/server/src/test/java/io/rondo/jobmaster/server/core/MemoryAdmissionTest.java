package io.rondo.jobmaster.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.TaskMemory;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Workers have two slots, and give a job a heap of 2 GiB unless it asks for more. */
class MemoryAdmissionTest {
    private static final long GIB = 1L << 30;

    private final CoreDriver driver = new CoreDriver();

    private List<AttemptId> join(String worker, int gibibytes) {
        driver.memory.put(worker, new TaskMemory(gibibytes * GIB, 2 * GIB, 2 * GIB, GIB));
        return driver.join(worker);
    }

    private String submit(String user, int maps, int reduces, String memory) {
        return driver.submit(Graphs.of(
                user, Map.of("rondo.task-memory", memory), CoreDriver.submission(maps, reduces, "rondo:/" + user)));
    }

    private static List<String> jobs(List<AttemptId> attempts) {
        return attempts.stream().map(AttemptId::job).toList();
    }

    @Test
    void onlyAsManyTasksRunAsFit() {
        submit("ann", 9, 0, "5g");

        assertEquals(0, join("small", 4).size());
        assertEquals(1, join("medium", 8).size());
        assertEquals(2, join("large", 10).size());
    }

    @Test
    void eachJvmOfATaskCounts() {
        driver.submit(
                Graphs.of("ann", Map.of("rondo.jvm-per-task", "true"), CoreDriver.submission(9, 0, "rondo:/ann")));

        assertEquals(1, join("small", 3).size());
        assertEquals(2, join("large", 4).size());
    }

    @Test
    void smallTasksDoNotStarveALargeOne() {
        String small = submit("ann", 99, 0, "0");
        List<AttemptId> running = join("w", 8);
        String large = submit("bob", 1, 0, "8g");

        driver.report("w", driver.end(running.get(0)));
        assertEquals(List.of(), driver.poll("w", running.get(1)));
        assertTrue(driver.status(large).waiting().text().startsWith("memory"));

        driver.report("w", driver.end(running.get(1)));
        List<AttemptId> alone = driver.poll("w");
        assertEquals(List.of(large), jobs(alone));

        driver.changeLeader();
        assertEquals(List.of(), driver.work("w", 2, true, alone, List.of()).start());
        driver.report("w", driver.end(alone.get(0)));
        assertEquals(List.of(small, small), jobs(driver.poll("w")));
    }

    @Test
    void reducesThatWaitForMapsGiveTheirMemoryUp() {
        submit("ann", 2, 1, "0");
        driver.report("v", driver.end(join("v", 2).get(0)));
        List<AttemptId> early = join("w", 8);
        assertEquals(StageKind.REDUCE, early.get(0).kind());
        String large = submit("bob", 1, 0, "8g");

        assertEquals(early, driver.work("w", 2, false, early, List.of()).cancel());
        assertEquals(List.of(large), jobs(driver.poll("w")));
    }

    @Test
    void aSinksStepNeedsRoomForItsProcess() {
        submit("ann", 99, 0, "8g");
        AttemptId map = join("w", 8).get(0);
        String withSink = driver.submit(1, 0, "sink:table");

        assertEquals(List.of(), driver.poll("w", map));
        driver.report("w", driver.end(map));
        assertEquals(List.of(withSink), jobs(driver.poll("w")));
    }

    @Test
    void aTaskThatFitsNoWorkerIsRefusedOnceAllHaveRegistered() {
        String job = submit("ann", 1, 0, "9g");
        join("small", 4);
        driver.pass(CoreDriver.TIMEOUT);
        assertNull(driver.status(job).failure());

        join("large", 8);
        driver.pass(1_000);

        assertEquals(
                "The job asks for 9 GiB for each task, and the largest worker has 8 GiB for tasks. Lower"
                        + " rondo.task-memory, or add a larger worker.",
                driver.status(job).failure().message());
    }

    @Test
    void aJobAtItsOwnLimitLeavesTheRestToOthers() {
        submit("ann", 9, 0, "7g");
        String small = submit("bob", 9, 0, "0");
        driver.memory.put("w", new TaskMemory(12 * GIB, 2 * GIB, 2 * GIB, GIB));

        List<String> started = driver.work("w", 4, true, List.of(), List.of()).start().stream()
                .map(one -> one.attempt().job())
                .toList();

        assertEquals(3, started.stream().filter(small::equals).count());
    }

    @Test
    void oneLargeTaskReservesOneWorker() {
        String small = submit("ann", 99, 0, "0");
        List<AttemptId> first = join("v", 8);
        List<AttemptId> second = join("w", 8);
        submit("bob", 1, 0, "8g");

        driver.report("v", driver.end(first.get(0)));
        assertEquals(List.of(), driver.poll("v", first.get(1)));
        driver.report("w", driver.end(second.get(0)));
        assertEquals(List.of(small), jobs(driver.poll("w", second.get(1))));
        assertEquals(List.of(), driver.poll("v", first.get(1)));
    }

    @Test
    void aStartedJobWaitsForTheOnlyLargeWorker() {
        String job = submit("ann", 9, 0, "8g");
        join("large", 8);
        join("small", 4);
        for (int i = 0; i < 6; i++) {
            driver.pass(CoreDriver.TIMEOUT / 2);
            driver.poll("small");
        }

        assertNull(driver.status(job).failure());
        assertEquals(List.of(job), jobs(join("restarted", 8)));
    }

    /** Polls as a worker with 16 slots, and a GiB for each. */
    private List<WorkerProtocol.Assignment> pollWide(List<AttemptId> running) {
        driver.memory.put("w", new TaskMemory(16 * GIB, 4 * GIB, 2 * GIB, GIB, GIB));
        return driver.work("w", 16, true, running, List.of()).start();
    }

    @Test
    void twelveJobsOfOneTaskRunAtOnce() {
        IntStream.range(0, 12).forEach(user -> submit("user" + user, 1, 1, user % 2 == 0 ? "0" : "1g"));
        assertEquals(
                Collections.nCopies(12, 1),
                pollWide(List.of()).stream()
                        .map(WorkerProtocol.Assignment::width)
                        .toList());
    }

    @Test
    void aRefusalInASmallHeapIsTriedAgainInTheFullOne() {
        String job = submit("ann", 1, 0, "0");
        for (int width : List.of(1, TaskMemory.ALL_SLOTS)) {
            assertNull(driver.status(job).failure());
            WorkerProtocol.Assignment started = pollWide(List.of()).get(0);
            assertEquals(width, started.width());
            driver.report(
                    "w",
                    new WorkerProtocol.Report.Failed(
                            started.attempt(), ErrorKind.USER, "lookup-too-large", "Too large.", "", ""));
        }
        assertEquals("lookup-too-large", driver.status(job).failure().code());
    }

    @Test
    void aTaskWithOneAttemptGetsTheFullHeapAtOnce() {
        driver.submit(
                Graphs.of("ann", Map.of("mapreduce.map.maxattempts", "1"), CoreDriver.submission(1, 0, "rondo:/ann")));
        assertEquals(TaskMemory.ALL_SLOTS, pollWide(List.of()).get(0).width());
    }

    @Test
    void smallJobsPassALargeOneOnlyWhileEarlierTasksKeepItOut() {
        submit("ann", 1, 0, "0");
        AttemptId earlier = join("w", 8).get(0);
        String large = submit("bob", 1, 0, "8g");
        assertEquals(List.of(), driver.poll("w", earlier));
        String small = submit("cat", 99, 0, "0");
        List<AttemptId> passing = driver.poll("w", earlier);
        assertEquals(List.of(small), jobs(passing));
        assertEquals(List.of(), driver.poll("w", earlier, passing.get(0)));

        driver.report("w", driver.end(earlier));
        submit("dan", 1, 0, "0");
        assertEquals(List.of(), driver.poll("w", passing.get(0)));
        driver.report("w", driver.end(passing.get(0)));
        assertEquals(List.of(large), jobs(driver.poll("w")));
    }

    @Test
    void aHeapThatGrowsAfterAFailureStopsNoOtherRunningJob() {
        driver.memory.put("w", new TaskMemory(6 * GIB, 4 * GIB, 2 * GIB, GIB, GIB));
        submit("ann", 2, 0, "0");
        List<AttemptId> running = new ArrayList<>();
        driver.work("w", 16, true, List.of(), List.of()).start().forEach(task -> running.add(task.attempt()));
        String wide = submit("bob", 99, 0, "0");
        driver.work("w", 16, false, List.copyOf(running), List.of())
                .start()
                .forEach(task -> running.add(task.attempt()));
        driver.report(
                "w",
                new WorkerProtocol.Report.Failed(running.remove(0), ErrorKind.RETRYABLE, "io-failed", "Oops.", "", ""));

        assertEquals(
                List.of(wide),
                driver.work("w", 16, false, running, List.of()).start().stream()
                        .map(task -> task.attempt().job())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"lookup-too-large, true", "warning, false", "emitted-in-cleanup, false"})
    void aRefusalIsRepeatedOnlyIfTheFullHeapMayHelp(String code, boolean repeated) {
        driver.memory.put("w", new TaskMemory(6 * GIB, 4 * GIB, 2 * GIB, GIB, GIB));
        String job = submit("ann", 1, 0, "0");
        AttemptId first =
                driver.work("w", 16, true, List.of(), List.of()).start().get(0).attempt();

        driver.report("w", new WorkerProtocol.Report.Failed(first, ErrorKind.USER, code, "No.", "", ""));

        assertEquals(repeated, driver.status(job).failure() == null);
    }
}
