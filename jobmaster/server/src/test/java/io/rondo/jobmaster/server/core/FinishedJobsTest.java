package io.rondo.jobmaster.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Submitted;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.server.core.JobRecord.OutputStep;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Finished jobs move to the history, so that the size of memory and snapshots depends only on unfinished jobs. */
class FinishedJobsTest {
    private static final int SETTLING = 60_000;
    private static final int JOBS = Integer.getInteger("rondo.jobs", 3_000);

    private final CoreDriver driver = new CoreDriver();

    @BeforeEach
    void join() {
        driver.join("w");
    }

    /** Runs a job to its end. */
    private String finish(int number) {
        String job = driver.submit(1, 1, "file:/out" + number);
        driver.work("w");
        driver.send(new JobCommand.StoreDone(job, OutputStep.CLEANED));
        assertEquals(JobState.SUCCEEDED, driver.status(job).state());
        return job;
    }

    private boolean isToBeWritten(String job) {
        return driver.effects.contains(new JobEffect.WriteHistory(job));
    }

    private static List<byte[]> pages(FinishedJob job) {
        List<byte[]> pages = new ArrayList<>();
        job.writeTo(pages::add);
        return pages;
    }

    private FinishedJob finished(String job) {
        return (FinishedJob) driver.send(new JobCommand.AskFinished(job));
    }

    @Test
    void aFinishedJobIsWrittenToTheHistoryAndForgotten() {
        String job = finish(1);
        driver.tick();
        assertFalse(isToBeWritten(job));
        driver.pass(SETTLING);
        assertTrue(isToBeWritten(job));
        driver.changeLeader();
        driver.tick();
        assertTrue(isToBeWritten(job), "the next leader requests it too");
        driver.send(new JobCommand.HistoryWritten(job));
        assertNull(driver.core.job(job));
        driver.send(new JobCommand.HistoryWritten(job)); // another master has written it too
    }

    @Test
    void anUnfinishedJobIsNotWritten() {
        String job = driver.submit(1, 1, "file:/out");
        driver.pass(2 * SETTLING);
        assertFalse(isToBeWritten(job));
        assertThrows(RondoException.class, () -> finished(job));
        driver.send(new JobCommand.HistoryWritten(job));
        assertEquals(JobState.RESERVING, driver.status(job).state());
    }

    @Test
    void aRepeatedSubmissionReturnsAForgottenJob() {
        String job = finish(1);
        driver.send(new JobCommand.HistoryWritten(job));
        JobCommand again = new JobCommand.Submit(CoreDriver.submission(1, 1, "file:/out1"));
        assertEquals(new Submitted(job), driver.send(again));
        JobCore next = new JobCore(9, 4, CoreDriver.TIMEOUT, 100);
        List<byte[]> snapshot = new ArrayList<>();
        driver.core.capture().writeTo(snapshot::add);
        next.restore(snapshot.iterator());
        assertEquals(new Submitted(job), next.decide(again, driver.now).reply());
    }

    @Test
    void theHistoryShowsAJobAsTheMasterDid() {
        String job = driver.submit(3, 0, "rondo:/out");
        driver.report("w", CoreDriver.failed(driver.poll("w").get(0), ErrorKind.RETRYABLE, "bad disk"));
        driver.pass(60_000);
        driver.join("w");
        driver.work("w");
        driver.send(new JobCommand.StoreDone(job, OutputStep.PREPARED));
        driver.send(new JobCommand.DecisionKnown(job, true));
        driver.send(new JobCommand.StoreDone(job, OutputStep.CLEANED));
        Object expected = driver.send(new JobCommand.Show(job));
        assertTrue(expected.toString().contains("bad disk"), expected::toString);
        List<byte[]> pages = pages(finished(job));
        assertEquals(expected, FinishedJob.details(pages.iterator()));
        assertEquals(driver.status(job), FinishedJob.status(pages.get(0)));
    }

    @Test
    @Tag("full")
    void jobsThatCannotBeWrittenAreKeptUpToALimit() {
        for (int i = 0; i < 150; i++) {
            finish(i);
        }
        assertEquals(100, driver.core.state().over().size());
        assertEquals(
                50,
                driver.effects.stream()
                        .filter(JobEffect.ForgetDecision.class::isInstance)
                        .count());
    }

    @Test
    @Tag("full")
    void memoryAndSnapshotsDoNotGrowWithFinishedJobs() {
        List<Integer> bytes = new ArrayList<>();
        for (int i = 1; i <= JOBS; i++) {
            finish(i);
            driver.pass(1_000);
            List.copyOf(driver.effects).stream()
                    .filter(JobEffect.WriteHistory.class::isInstance)
                    .forEach(due -> driver.send(new JobCommand.HistoryWritten(((JobEffect.WriteHistory) due).job())));
            driver.effects.clear();
            if (i == 100 || i == 1_000 || i == JOBS) {
                List<byte[]> snapshot = new ArrayList<>();
                driver.core.capture().writeTo(snapshot::add);
                bytes.add(snapshot.stream().mapToInt(page -> page.length).sum());
                System.out.println("after " + i + " jobs: a snapshot of " + bytes.get(bytes.size() - 1) + " bytes, "
                        + driver.core.state().over().size() + " finished jobs in memory");
            }
        }
        assertTrue(bytes.get(2) < 2 * bytes.get(1), bytes::toString);
    }

    @Test
    void onlyUnfinishedJobsNeedFiles() {
        String over = finish(1);
        String job = driver.submit(1, 1, "file:/out");
        JobCommand.Needed needed = (JobCommand.Needed) driver.send(new JobCommand.AskNeeded());
        JobSubmission submission = driver.core.job(job).submission();
        assertTrue(needed.files().contains("rondo:" + submission.jobFile()));
        assertFalse(needed.files()
                .contains("rondo:" + driver.core.job(over).submission().jobFile()));
    }
}
