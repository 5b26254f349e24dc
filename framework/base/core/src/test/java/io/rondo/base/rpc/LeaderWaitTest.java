package io.rondo.base.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeaderWaitTest {
    private final List<String> lines = new ArrayList<>();
    private final List<Runnable> afterGrace = new ArrayList<>();
    private final LeaderWait wait = new LeaderWait("The master", () -> Optional.of(lines::add), afterGrace::add);

    @Test
    void aLongWaitIsToldOnceWithItsLastReasonAndItsEnd() {
        wait.failed("a:1 does not lead");
        wait.failed("b:1 is silent");
        afterGrace.forEach(Runnable::run);
        wait.failed("b:1 is silent");
        wait.answered();
        wait.answered();
        assertEquals(
                List.of(
                        "The master does not answer, so this command waits: b:1 is silent",
                        "The master answers again."),
                lines);
    }

    @Test
    void shortWaitsAreNotTold() {
        wait.failed("a:1 does not lead");
        wait.answered();
        wait.failed("a:1 does not lead");
        afterGrace.get(0).run();
        wait.answered();
        afterGrace.get(1).run();
        assertEquals(List.of(), lines);
    }
}
