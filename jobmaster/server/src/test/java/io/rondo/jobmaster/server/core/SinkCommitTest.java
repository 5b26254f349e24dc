package io.rondo.jobmaster.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment.RunOutput;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The master's part in the commit of a sink. */
class SinkCommitTest {
    private final CoreDriver driver = new CoreDriver();
    private final String job = driver.submit(0, 0, "sink:a table");

    /** The worker registers anew, so it has lost what it ran. */
    private RunOutput nextStep() {
        List<Assignment> start = driver.work("w", 2, true, List.of(), List.of()).start();
        return (RunOutput) (start.isEmpty()
                        ? driver.work("w", 2, false, List.of(), List.of()).start()
                        : start)
                .get(0);
    }

    private void done(RunOutput step, String receipt) {
        driver.report("w", new Report.OutputDone(step.attempt(), receipt));
    }

    @Test
    void theNextLeaderPublishesWhatTheLatestCallHasPrepared() {
        done(nextStep(), "");
        RunOutput lost = nextStep();
        RunOutput latest = nextStep();
        done(lost, "void");
        done(latest, "valid");
        done(lost, "void");
        driver.changeLeader();
        RunOutput publish = nextStep();
        assertEquals(Optional.of("valid"), publish.committed());
        assertTrue(lost.call() < latest.call() && latest.call() < publish.call());
    }

    @Test
    void theJobsCodeStaysInTheStoreUntilAnAbortedSinkIsCleaned() {
        done(nextStep(), "");
        driver.report("w", CoreDriver.failed(nextStep().attempt(), ErrorKind.USER, "no"));
        RunOutput clean = nextStep();
        assertEquals(Optional.empty(), clean.committed());
        assertFalse(driver.effects.contains(new JobEffect.FinishInStore(job)));
        done(clean, "");
        assertTrue(driver.effects.contains(new JobEffect.FinishInStore(job)));
    }
}
