package io.rondo.jobmaster.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.LostWorker;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerList;
import io.rondo.jobmaster.server.core.JobRecord.AttemptEnd;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which attempts and workers people are shown as lost. */
class LostOrCancelledTest {
    private final CoreDriver driver = new CoreDriver();

    private List<AttemptEnd> ends() {
        return driver.journal.records.stream()
                .filter(JobRecord.AttemptEnded.class::isInstance)
                .map(record -> ((JobRecord.AttemptEnded) record).end())
                .toList();
    }

    private List<String> lost() {
        return ((WorkerList) driver.send(new JobCommand.ListWorkers()))
                .lost().stream().map(LostWorker::worker).toList();
    }

    @Test
    void anAttemptThatItsWorkerStopsBeforeTheAbortIsDecidedIsCancelled() {
        String job = driver.submit(1, 1, "rondo:/out");
        List<AttemptId> running = driver.join("w");
        driver.core
                .decide(new JobCommand.Kill(job, "Enough.", "u"), driver.now)
                .records()
                .forEach(driver.core::apply);
        driver.core.commit(); // and the job has not advanced yet

        assertEquals(running, driver.work("w", 2, false, running, List.of()).cancel());
        driver.poll("w");

        assertEquals(List.of(AttemptEnd.CANCELLED), ends());
    }

    @Test
    void anAttemptOfARunningJobThatItsWorkerLacksIsLost() {
        driver.submit(1, 1, "rondo:/out");
        driver.join("w");
        driver.poll("w");

        assertEquals(List.of(AttemptEnd.LOST), ends());
    }

    @Test
    void aSilentWorkerStaysInViewUntilItReturnsUnlessItWasDrained() {
        driver.join("silent");
        driver.join("drained");
        driver.leaving("drained");
        driver.pass(2 * CoreDriver.TIMEOUT);
        assertEquals(List.of("silent"), lost());

        driver.join("silent");
        assertEquals(List.of(), lost());
    }

    @Test
    void lostWorkersAreBoundedInNumberAndTime() {
        for (int i = 0; i < Workers.MAX_LOST + 5; i++) {
            driver.join("w" + i);
        }
        driver.pass(2 * CoreDriver.TIMEOUT);
        assertEquals(Workers.MAX_LOST, lost().size());

        driver.now += Workers.LOST_MILLIS;
        driver.pass(2 * CoreDriver.TIMEOUT);
        assertEquals(List.of(), lost());
    }
}
