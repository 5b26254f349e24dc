package io.rondo.jobmaster.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Three workers with two slots each, all busy with a job of eight maps. */
class PollWakeupsTest {
    private final CoreDriver driver = new CoreDriver();
    private final String job = driver.submit(8, 1, "rondo:/out");
    private final List<AttemptId> first = driver.join("u");

    PollWakeupsTest() {
        driver.join("v");
        driver.join("w");
    }

    private Set<String> woken(JobCommand command) {
        return driver.core.decide(command, driver.now).effects().stream()
                .filter(JobEffect.Wake.class::isInstance)
                .map(effect -> ((JobEffect.Wake) effect).workers())
                .findFirst()
                .orElse(Set.of());
    }

    private static JobCommand says(String worker, Report report) {
        return new JobCommand.Report(new WorkerProtocol.Reports(worker, List.of(report)));
    }

    @Test
    void anAbortGoesOnWithThePollThatLacksItsAttemptsAndWaitsForNoTick() {
        CoreDriver master = new CoreDriver();
        String job = master.submit(1, 0, "rondo:/out");
        master.poll("w", master.join("w").get(0));
        master.send(new JobCommand.Kill(job, "enough", "ann"));
        assertFalse(master.effects.contains(new JobEffect.FinishInStore(job)));

        master.poll("w");

        assertTrue(master.effects.contains(new JobEffect.FinishInStore(job)));
    }

    @Test
    void aFinishedMapWakesOnlyItsWorker() {
        assertEquals(Set.of("u"), woken(says("u", CoreDriver.done(first.get(0)))));
    }

    @Test
    void aFailedTaskWakesWorkersWithFreeSlots() {
        driver.report("w", CoreDriver.done(new AttemptId(job, StageKind.MAP.stage(), 4, 0)));
        JobCommand failed = says("u", CoreDriver.failed(first.get(0), ErrorKind.RETRYABLE, "bad disk"));
        assertEquals(Set.of("u", "w"), woken(failed));
    }

    @Test
    void anOutputToTakeOverWakesAllWorkers() {
        driver.send(new JobCommand.Drain("u", true));
        assertEquals(Set.of("u", "v", "w"), woken(says("u", CoreDriver.done(first.get(0)))));
    }

    @Test
    void theEndOfAJobWakesAllWorkers() {
        assertEquals(Set.of("u", "v", "w"), woken(new JobCommand.Kill(job, "enough", "ann")));
    }
}
