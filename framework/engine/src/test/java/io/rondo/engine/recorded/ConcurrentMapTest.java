package io.rondo.engine.recorded;

import static io.rondo.api.local.LocalJobRunner.collect;
import static io.rondo.engine.recorded.TestRows.assertRefused;
import static io.rondo.engine.recorded.TestRows.numbers;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ConcurrentMapTest {
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    private void assertNoThreadIsLeft() {
        assertFalse(threads.isEmpty());
        assertEquals(List.of(), threads.stream().filter(Thread::isAlive).toList());
    }

    @Test
    void asManyCallsRunAtOnceAsAreAllowed() throws Exception {
        CyclicBarrier all = new CyclicBarrier(5);
        List<Long> results = collect(plan -> numbers(plan, 100, 1).mapConcurrent(5, number -> {
            threads.add(Thread.currentThread());
            all.await();
            return number;
        }));
        assertEquals(LongStream.range(0, 100).boxed().toList(), results);
        assertEquals(5, threads.size());
        assertNoThreadIsLeft();
    }

    @Test
    @SuppressWarnings("ThreadLocalUsage")
    void aFunctionMayUseItsResultAgain() throws Exception {
        ThreadLocal<long[]> buffers = ThreadLocal.withInitial(() -> new long[1]);
        assertEquals(
                LongStream.range(0, 200).boxed().toList(),
                collect(plan -> numbers(plan, 200, 1)
                        .mapConcurrent(2, number -> {
                            buffers.get()[0] = number;
                            return buffers.get();
                        })
                        .map(buffer -> buffer[0])));
    }

    /** The other branch writes to the same file, so a result that left when it was ready would move. */
    @Test
    void theOrderDoesNotDependOnWhenCallsEnd() throws Exception {
        Set<List<Long>> orders = new HashSet<>();
        for (int waitsFor : List.of(0, 7)) {
            CountDownLatch later = new CountDownLatch(waitsFor);
            orders.add(collect(plan -> {
                var all = numbers(plan, 30, 1);
                return all.union(all.mapConcurrent(2, number -> {
                    if (number == 0) {
                        later.await();
                    }
                    later.countDown();
                    return -number;
                }));
            }));
        }
        assertEquals(1, orders.size());
    }

    @Test
    void theFirstRecordThatFailsEndsAllCalls() {
        Exception first = new IOException("first");
        CountDownLatch othersBegun = new CountDownLatch(2);
        CountDownLatch hanging = new CountDownLatch(1);
        AtomicInteger calls = new AtomicInteger();
        Exception thrown = assertThrows(
                IOException.class,
                () -> collect(plan -> numbers(plan, 1000, 1).mapConcurrent(3, number -> {
                    threads.add(Thread.currentThread());
                    calls.incrementAndGet();
                    if (number == 0) {
                        othersBegun.await();
                        throw first;
                    } else if (number == 1) {
                        hanging.await();
                        othersBegun.countDown();
                        throw new IOException("second");
                    }
                    hanging.countDown();
                    othersBegun.countDown();
                    new CountDownLatch(1).await();
                    return number;
                })));
        assertSame(first, thrown);
        assertEquals(3, calls.get());
        assertNoThreadIsLeft();
    }

    @Test
    void aCallGetsACopyOfWhatIsUsedAgain() throws Exception {
        long[] reused = new long[1];
        CountDownLatch allRead = new CountDownLatch(3);
        assertEquals(
                List.of(0L, 1L, 2L),
                collect(plan -> numbers(plan, 3, 1)
                        .map(number -> {
                            reused[0] = number;
                            allRead.countDown();
                            return reused;
                        })
                        .mapConcurrent(3, array -> {
                            allRead.await();
                            return array[0];
                        })));
    }

    @Test
    void aBoundOutOfRangeIsRefused() {
        assertRefused("from 1 to 1000 calls", plan -> numbers(plan, 1, 1).mapConcurrent(0, number -> number));
    }
}
