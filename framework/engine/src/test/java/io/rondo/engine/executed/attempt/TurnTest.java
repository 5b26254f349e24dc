package io.rondo.engine.executed.attempt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class TurnTest {
    @Test
    void aWaitingAttemptMovesOnlyWhileTheHolderDoes() throws Exception {
        ClassLoader classes = new ClassLoader() {};
        AttemptState holder = new AttemptState();
        AttemptState waiter = new AttemptState();
        FutureTask<Long> waiting = new FutureTask<>(() -> {
            try (Turn turn = new Turn(true, classes, waiter)) {
                turn.take();
                return waiter.steps();
            }
        });
        try (Turn turn = new Turn(true, classes, holder);
                Turn ofOtherClasses = new Turn(true, new ClassLoader() {}, new AttemptState())) {
            turn.take();
            ofOtherClasses.take();
            new Thread(waiting).start();
            while (waiter.steps() < 1) {
                Thread.onSpinWait();
            }
            holder.checkCancelled();
            while (waiter.steps() < 2) {
                Thread.onSpinWait();
            }
            assertFalse(waiting.isDone());
        }
        assertEquals(2, waiting.get());
    }
}
