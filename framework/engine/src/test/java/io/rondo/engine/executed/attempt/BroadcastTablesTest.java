package io.rondo.engine.executed.attempt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.engine.executed.operator.BatchHost;
import io.rondo.engine.executed.table.ParallelWork;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BroadcastTablesTest {
    private final BroadcastTables tables = new BroadcastTables();
    private final Phaser bothAtWork = new Phaser(2);
    private final AtomicInteger loads = new AtomicInteger();

    private FutureTask<Object> inAnotherAttempt(BatchHost.Load<Object> load) {
        FutureTask<Object> other = new FutureTask<>(() -> tables.get(0, Object.class, load, () -> {}));
        new Thread(other).start();
        return other;
    }

    /** Two ranges, neither of which ends before the other has begun. */
    private void needsTwoThreads(ParallelWork threads, ParallelWork.Work work) {
        threads.forRanges(15, 10, (from, to) -> {
            bothAtWork.arriveAndAwaitAdvance();
            work.run(from, to);
        });
    }

    @Test
    void anAttemptThatWaitsForATableHelpsToBuildIt() throws Exception {
        BatchHost.Load<Object> load = threads -> {
            loads.incrementAndGet();
            Set<String> ranges = ConcurrentHashMap.newKeySet();
            needsTwoThreads(threads, (from, to) -> ranges.add(from + "-" + to));
            return ranges;
        };

        FutureTask<Object> other = inAnotherAttempt(load);
        Object table = tables.get(0, Object.class, load, () -> {});

        assertEquals(Set.of("0-10", "10-15"), table);
        assertSame(table, other.get());
        assertEquals(1, loads.get());
    }

    @Test
    void aFailureInAHelpersRangeFailsTheLoadingAttemptAndTheHelperLoadsAfresh() throws Exception {
        Thread loading = Thread.currentThread();
        FutureTask<Object> other = new FutureTask<>(() -> tables.get(0, Object.class, threads -> "table", () -> {}));
        BatchHost.Load<Object> load = threads -> {
            new Thread(other).start();
            needsTwoThreads(threads, (from, to) -> {
                if (!Thread.currentThread().equals(loading)) {
                    throw new IllegalStateException("damaged");
                }
            });
            return "half a table";
        };

        var failure = assertThrows(IllegalStateException.class, () -> tables.get(0, Object.class, load, () -> {}));

        assertEquals("damaged", failure.getMessage());
        assertEquals("table", other.get());
    }
}
