package io.rondo.jobmaster.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An administrator can end a job whose committer never succeeds. */
class SinkRemovalTest {
    private final CoreDriver driver = new CoreDriver();
    private final String job = driver.submit(0, 0, "sink:table");

    private void assertNotRemoved() {
        assertEquals(
                "not-set-aside",
                assertThrows(RondoException.class, () -> driver.send(new JobCommand.Remove(job)))
                        .code());
    }

    private void removeWhileHanging(AttemptId step) {
        assertNotRemoved();
        driver.now += SinkRemoval.MIN_WAIT_MILLIS;
        driver.send(new JobCommand.Remove(job));
        assertEquals(List.of(), driver.poll("w", step));
        assertTrue(driver.core.job(job).running().isEmpty());
        driver.changeLeader();
        assertTrue(driver.effects.contains(new JobEffect.FinishInStore(job)));
        driver.send(new JobCommand.StoreDone(job, JobRecord.OutputStep.CLEANED));
        assertNotRemoved();
    }

    @Test
    void aKilledJobEndsAlthoughItsCommitterHangs() {
        AttemptId reserve = driver.join("w").get(0);
        driver.now += SinkRemoval.MIN_WAIT_MILLIS;
        assertNotRemoved();
        driver.send(new JobCommand.Kill(job, "hostile", "admin"));
        removeWhileHanging(reserve);
        assertEquals(JobState.KILLED, driver.status(job).state());
        assertTrue(driver.status(job).note().contains("table is not cleaned"));
    }

    @Test
    void aCommittedJobFailsAndSaysWhatWasNotPublished() {
        driver.report("w", driver.end(driver.join("w").get(0)));
        driver.report("w", driver.end(driver.poll("w").get(0)));
        removeWhileHanging(driver.poll("w").get(0));
        assertEquals(JobState.FAILED, driver.status(job).state());
        assertTrue(driver.status(job).note().contains("table may not be published"));
    }
}
