package io.rondo.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.base.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Executors of four cores register at given moments of a simulated clock. */
@Tag("slow")
class ExecutorSlotsTest implements Clock {
    private long now;

    @Override
    public long millis() {
        return now;
    }

    @Override
    public long nanos() {
        return now * 1_000_000;
    }

    private ExecutorSlots slots(Map<String, String> settings, Integer... arrivals) {
        Map<String, String> spark = new HashMap<>(settings);
        spark.putIfAbsent("spark.master", "spark://host:7077");
        return new ExecutorSlots(
                spark,
                () -> 4
                        * (int) List.of(arrivals).stream()
                                .filter(at -> at <= now)
                                .count(),
                this,
                millis -> now += millis);
    }

    @Test
    void theFirstJobWaitsUntilNoMoreExecutorsFollow() throws InterruptedException {
        ExecutorSlots slots = slots(Map.of(), 6_000, 8_000, 10_000);
        assertEquals(12, slots.await());
        assertEquals(13_000, now);

        assertEquals(12, slots.await());
        assertEquals(13_000, now, "a second job does not wait");
    }

    @Test
    void theWaitEndsAtTheLimitOfTheSettings() throws InterruptedException {
        assertEquals(8, slots(Map.of("spark.cores.max", "8"), 3_000, 3_100).await());
        assertEquals(3_100, now);
    }

    @Test
    void aLimitThatTheClusterCannotFillDoesNotCount() throws InterruptedException {
        assertEquals(4, slots(Map.of("spark.cores.max", "1000"), 3_000).await());
    }

    @Test
    void aBusyClusterDelaysThePlanOnlyForAWhile() throws InterruptedException {
        assertEquals(0, slots(Map.of()).await());
        assertEquals(30_000, now);
    }

    @Test
    void dynamicAllocationCountsTheExecutorsThatTasksWillBring() throws InterruptedException {
        Map<String, String> dynamic =
                new HashMap<>(Map.of("spark.master", "yarn", "spark.dynamicAllocation.enabled", "true"));
        assertEquals(0, slots(dynamic).await());
        dynamic.put("spark.dynamicAllocation.minExecutors", "3");
        assertEquals(3, slots(dynamic).await());
        dynamic.putAll(Map.of("spark.dynamicAllocation.maxExecutors", "10", "spark.executor.cores", "4"));
        assertEquals(40, slots(dynamic).await());
        assertEquals(0, now);
    }

    @Test
    void nothingIsAwaitedIfSparkKnowsTheNumber() throws InterruptedException {
        assertEquals(0, slots(Map.of("spark.master", "local[8]")).await());
        assertEquals(0, slots(Map.of("spark.default.parallelism", "100")).await());
        assertEquals(0, now);
    }
}
