package io.rondo.worker.attempt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.lifecycle.BoundedWait;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.testing.clock.ManualClock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ProgressTimeoutTest {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final ManualClock clock = new ManualClock();
    private final ProgressTimeout timeout = new ProgressTimeout(clock);
    private final List<Report> reports = new CopyOnWriteArrayList<>();
    private final RunningAttempt attempt =
            new RunningAttempt(new AttemptId("j", StageKind.MAP.stage(), 3, 0), reports::add);

    @AfterEach
    void close() {
        timeout.close();
    }

    private void pass(int seconds) {
        clock.advance(Duration.ofSeconds(seconds));
        timeout.check();
    }

    @Test
    void anExpiredWaitExcusesNothing() {
        timeout.enter(attempt, LIMIT, () -> "");
        BoundedWait wait = new BoundedWait(Duration.ZERO);
        try (wait) {
            pass(11);
            pass(11);
        }
        assertTrue(attempt.cancelled());
    }

    @Test
    void anAttemptThatWaitsForAThrottledBucketDoesNotHang() {
        timeout.enter(attempt, LIMIT, () -> "");
        BoundedWait wait = new BoundedWait();
        try (wait) {
            new BoundedWait().close();
            pass(60);
            pass(60);
        }
        assertEquals(List.of(), reports);
        pass(11);
        assertTrue(attempt.cancelled());
    }

    @Test
    void anAttemptThatDoesNothingForTooLongFailsAndIsCancelled() {
        timeout.enter(attempt, LIMIT, () -> "its last line");
        attempt.position().record("file:/in", 17);
        pass(10);
        pass(10);
        assertEquals(List.of(), reports);
        pass(1);
        Report.Failed failed = (Report.Failed) reports.get(0);
        assertEquals("task-timeout", failed.code());
        assertEquals("input file:/in, record at byte offset 17", failed.where());
        assertEquals("its last line", failed.log());
        assertTrue(failed.message().contains("done nothing for 10 s"), failed::message);
        assertTrue(attempt.cancelled());
        pass(60);
        assertEquals(1, reports.size(), "once is enough");
    }

    @Test
    void recordsGroupsAndProgressCallsKeepAnAttemptAlive() {
        timeout.enter(attempt, LIMIT, () -> "");
        for (int i = 0; i < 20; i++) {
            pass(9);
            if (i % 2 == 0) {
                attempt.position().group("key");
            } else {
                attempt.checkCancelled();
            }
        }
        assertEquals(List.of(), reports);
    }

    @Test
    void attemptsWithoutALimitAndEndedAttemptsDoNotTimeOut() {
        timeout.enter(attempt, Duration.ZERO, () -> "");
        pass(60);
        timeout.enter(attempt, LIMIT, () -> "");
        timeout.leave(attempt);
        pass(60);
        assertEquals(List.of(), reports);
        assertFalse(attempt.cancelled());
    }
}
