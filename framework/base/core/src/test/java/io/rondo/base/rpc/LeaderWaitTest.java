package io.rondo.base.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class LeaderWaitTest {
    private final List<String> lines = new ArrayList<>();
    private final List<Runnable> afterGrace = new ArrayList<>();
    private Consumer<String> command = lines::add;
    private final LeaderWait wait = new LeaderWait("The master", () -> Optional.of(command), afterGrace::add);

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
    void aLaterCommandIsNotToldOfTheEndOfAnEarlierOnesWait() {
        wait.failed("silent");
        afterGrace.get(0).run();
        command = line -> lines.add("later: " + line);
        wait.answered();
        assertEquals(List.of("The master does not answer, so this command waits: silent"), lines);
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

    @Test
    void aLaterCommandIsToldOnlyOfAWaitThatGoesOn() {
        wait.failed("closing");
        command = line -> lines.add("later: " + line);
        afterGrace.get(0).run();
        assertEquals(List.of(), lines);

        wait.failed("silent");
        afterGrace.get(1).run();
        assertEquals(List.of("later: The master does not answer, so this command waits: silent"), lines);
    }
}
