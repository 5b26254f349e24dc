package io.rondo.plan.cores;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class IdleCoresTest {
    private final Semaphore begun = new Semaphore(0);
    private final Semaphore refused = new Semaphore(0);
    private final Semaphore end = new Semaphore(0);
    private final AtomicBoolean takenBack = new AtomicBoolean();

    @Test
    void workThatIsLeftToAThreadBeginsThoughThatThreadSleptWithoutACore() throws Exception {
        Thread owner = Thread.currentThread();
        try (IdleCores cores = IdleCores.open(() -> lent(owner), System::nanoTime)) {
            Fork<String> blocked = cores.fork(this::block);
            begun.acquire();
            takenBack.set(true);
            Fork<String> second = cores.fork(() -> "second");
            refused.acquire();
            takenBack.set(false);
            try {
                while (!second.isDone() && !second.withdrawIfStuck()) {
                    second.await(Long.MAX_VALUE);
                }
                assertEquals("second", second.join());
            } finally {
                end.release();
                blocked.cancel();
            }
        }
    }

    /** The owner always sees one core, as if the loan had been taken back just after each of its calls. */
    private int lent(Thread owner) {
        if (IdleCores.isLentTo(owner) && takenBack.get()) {
            refused.release();
            return 0;
        }
        return 1;
    }

    private String block() {
        begun.release();
        end.acquireUninterruptibly();
        return "first";
    }
}
