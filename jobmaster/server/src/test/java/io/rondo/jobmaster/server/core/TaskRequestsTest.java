package io.rondo.jobmaster.server.core;

import static io.rondo.jobmaster.server.core.QueueCommands.set;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.JavaOptions;
import io.rondo.base.error.RondoException;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.TaskRequests;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a job asks for its tasks: how many run at once, and their memory. Workers have two slots. */
class TaskRequestsTest {
    private final CoreDriver driver = new CoreDriver();

    private String submit(int maps, int reduces, String key, String value) {
        JobSubmission job = CoreDriver.submission(maps, reduces, "rondo:/" + driver.journal.records.size());
        return driver.submit(Graphs.of("ann", Map.of(key, value), job));
    }

    @Test
    void noMoreMapsRunThanTheJobAllowsAndOtherJobsGetTheSlots() {
        submit(9, 0, "rondo.running-maps", "3");
        List<AttemptId> atW = driver.join("w");
        assertEquals(2, atW.size());
        AttemptId atV = only(driver.join("v"));
        driver.changeLeader();
        assertEquals(List.of(), driver.join("u"));

        String other = driver.submit(1, 0, "rondo:/other");
        AttemptId ofOther = only(driver.poll("u"));
        assertEquals(other, ofOther.job());
        driver.report("v", driver.end(atV));
        assertEquals(atV.job(), only(driver.poll("u", ofOther)).job());
        assertEquals(List.of(), driver.join("v"));
    }

    @Test
    void aTaskUnderALimitBorrowsNoCores() {
        submit(1, 0, "rondo.running-reducers", "1");
        assertTrue(nextTaskMayBorrow("u"));
        submit(1, 0, "rondo.running-maps", "1");
        assertFalse(nextTaskMayBorrow("v"));
        driver.send(set("user.* limit=9"));
        submit(1, 0, "rondo.running-reducers", "1");
        assertFalse(nextTaskMayBorrow("w"));
    }

    private boolean nextTaskMayBorrow(String worker) {
        return driver.work(worker, 2, true, List.of(), List.of()).start().get(0).mayBorrow();
    }

    @Test
    void aSlowTaskGetsNoSecondAttemptBeyondTheLimit() {
        submit(2, 0, "rondo.running-maps", "1");
        driver.report("w", driver.end(only(driver.join("w"))));
        driver.report("w", new Report.Progress(only(driver.poll("w")), 0.1, Map.of()));
        driver.pass(4_000);
        assertEquals(List.of(), driver.join("v"));
    }

    @Test
    void reducersRunOneByOneAndNotEarly() {
        String job = submit(2, 3, "rondo.running-reducers", "1");
        List<AttemptId> maps = driver.join("w");
        driver.report("w", driver.end(maps.get(0)));
        assertEquals(List.of(), driver.join("v"));
        driver.report("w", driver.end(maps.get(1)));
        for (int task = 0; task < 3; task++) {
            AttemptId reduce = only(driver.poll("v"));
            assertEquals(List.of(), driver.poll("w"));
            driver.report("v", driver.end(reduce));
        }
        assertEquals(JobState.PREPARING, driver.status(job).state());
    }

    @Test
    void aQueueLimitsTheMemoryThatItsJobsAskFor() {
        submit(1, 0, "rondo.task-memory", "64g");
        driver.send(set("user.* memory=2g"));
        driver.changeLeader();
        submit(1, 0, "rondo.task-memory", "2g");
        assertEquals(
                "The job asks for 3 GiB for each task, and the queue user.ann allows 2 GiB. Lower rondo.task-memory,"
                        + " or choose another queue: bin/jobs queue lists their limits.",
                refusal("rondo.task-memory", "3g").getMessage());
        driver.send(set("user.ann memory=none"));
        submit(1, 0, "rondo.task-memory", "3g");
    }

    @Test
    void valuesThatNoWorkerCouldFollowAreRefused() {
        assertEquals("bad-setting", refusal("rondo.running-maps", "many").code());
        for (String options :
                List.of("-Xmx9g", "-cp other.jar", "-Xbootclasspath/a:other.jar", "@file", "'-Da=b", "--add-opens")) {
            assertEquals(
                    "bad-setting", refusal("rondo.task-java-options", options).code(), options);
            assertEquals(
                    "bad-setting",
                    refusal(TaskRequests.REDUCE_JAVA_OPTIONS, options).code(),
                    options);
        }
    }

    @Test
    void optionsAreSplitAsByAShell() {
        String text = " --add-opens  java.base/java.nio=ALL-UNNAMED -Da=\"it's so\" -Db= -ea";
        List<String> options = List.of("--add-opens=java.base/java.nio=ALL-UNNAMED", "-Da=it's so", "-Db=", "-ea");
        assertEquals(options, new TaskRequests(Map.of("rondo.task-java-options", text)).javaOptions(true));
        assertEquals(options, JavaOptions.split(JavaOptions.join(options)));
    }

    private RondoException refusal(String key, String value) {
        return assertThrows(RondoException.class, () -> submit(1, 0, key, value));
    }

    private static AttemptId only(List<AttemptId> attempts) {
        assertEquals(1, attempts.size(), attempts::toString);
        return attempts.get(0);
    }
}
