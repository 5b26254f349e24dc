package io.rondo.engine.executed.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.plan.spi.LocalEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A task succeeds only after its code has finished, and repeats no side effect unless it fails. */
@SuppressWarnings("FutureReturnValueIgnored") // as careless programs have it
class TaskEndTest {
    private static Program program(Function<Plan, Dataset<?, ?>> steps) {
        return (plan, args) -> steps.apply(plan).write(Text.values("out"));
    }

    private static Dataset<Long, Void> numbers(Plan plan) {
        return plan.read(Range.of(3, 1));
    }

    private static List<String> lines(Function<Plan, Dataset<?, ?>> steps) throws Exception {
        return ThreadedRun.of(() -> program(steps), List.of(), Map.of()).lines();
    }

    static final class InPool implements Mapper<Long, Void, Long, Long> {
        @Override
        public void map(Long n, Void none, Emitter<Long, Long> out) {
            ForkJoinPool.commonPool().submit(() -> out.emit(n, n));
        }
    }

    static final class InCallback implements Mapper<Long, Void, Long, Long> {
        @Override
        public void map(Long n, Void none, Emitter<Long, Long> out) {
            CompletableFuture.supplyAsync(() -> n).thenAccept(result -> send(result, out));
        }

        private static void send(long result, Emitter<Long, Long> out) {
            out.emit(result, result);
        }
    }

    static final class InOwnThread implements Mapper<Long, Void, Long, Long> {
        @Override
        public void map(Long n, Void none, Emitter<Long, Long> out) {
            new Thread() {
                @Override
                public void run() {
                    out.emit(n, n);
                }
            }.start();
        }
    }

    static final class AsRunnable implements Mapper<Long, Void, Long, Long>, Runnable {
        private Emitter<Long, Long> last;

        @Override
        public void map(Long n, Void none, Emitter<Long, Long> out) {
            last = out;
            new Thread(this).start();
        }

        @Override
        public void run() {
            last.emit(0L, 0L);
        }
    }

    static final class ThroughQueue implements Mapper<Long, Void, Long, Long> {
        private final Queue<Runnable> work = new ConcurrentLinkedQueue<>();

        @Override
        public void map(Long n, Void none, Emitter<Long, Long> out) {
            work.add(() -> out.emit(n, n));
            new Thread(() -> work.remove().run()).start();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {ThroughQueue.class, InPool.class, InCallback.class, InOwnThread.class, AsRunnable.class})
    void codeThatLetsAnotherThreadEmitIsRefusedBeforeItRuns(Class<? extends Mapper<Long, Void, Long, Long>> mapper) {
        RondoException refusal = assertThrows(
                RondoException.class, () -> lines(plan -> numbers(plan).map(mapper)));
        assertEquals("emitted-elsewhere", refusal.code());
        assertTrue(refusal.getMessage().startsWith("The code at TaskEndTest.java:"), refusal::getMessage);
    }

    static final class WaitsForItsThreads implements Mapper<Long, Void, Long, Long> {
        private final List<Future<Long>> results = new ArrayList<>();

        @Override
        public void map(Long n, Void none, Emitter<Long, Long> out) {
            results.add(ForkJoinPool.commonPool().submit(() -> n * 2));
            List.of(n).forEach(same -> out.emit(same, -1L));
        }

        @Override
        public void cleanup(Emitter<Long, Long> out) throws Exception {
            for (Future<Long> result : results) {
                out.emit(0L, result.get());
            }
        }
    }

    static final class CollectsInPool implements Mapper<Long, Void, Long, Long> {
        @Override
        public void map(Long n, Void none, Emitter<Long, Long> out) {
            List<Long> results = new ArrayList<>();
            Emitter<Long, Long> collecting = (key, value) -> results.add(value);
            ForkJoinPool.commonPool().submit(() -> collecting.emit(n, n)).join();
            out.emit(n, results.get(0));
        }
    }

    @Test
    void threadsMayComputeWhatTheTaskEmits() throws Exception {
        assertEquals(List.of("0", "1", "2"), lines(plan -> numbers(plan).map(CollectsInPool.class)));
        assertEquals(
                List.of("-1", "-1", "-1", "0", "2", "4"),
                lines(plan -> numbers(plan).map(WaitsForItsThreads.class)));
    }

    /** All instances but the first that gets a record fail. */
    static final class FailsOnLentThreads implements Mapper<Long, Void, Long, Long>, AutoCloseable {
        private static final AtomicInteger MADE = new AtomicInteger();
        private int number;

        @Override
        public void map(Long n, Void none, Emitter<Long, Long> out) {
            number = number == 0 ? MADE.incrementAndGet() : number;
            out.emit(n, n);
        }

        @Override
        public void close() throws IOException {
            if (number > 1) {
                throw new IOException("the disk is full");
            }
        }
    }

    @Test
    void theCloseOfALentThreadsInstanceFailsTheTask() {
        Exception failure = assertThrows(
                IOException.class,
                () -> lines(plan -> plan.read(Range.of(200_000, 1))
                        .map(FailsOnLentThreads.class)
                        .stateless()));
        assertEquals("the disk is full", failure.getMessage());
    }

    @Test
    void theCloseOfASharedBufferIsNotReliedOn() {
        Exception failure = assertThrows(
                IOException.class,
                () -> lines(plan -> numbers(plan).mapWithKey((n, none) -> {
                    TaskContext.current()
                            .shared("log", task -> Files.newBufferedWriter(Path.of("/dev/full")))
                            .write("sent");
                    return n;
                })));
        assertTrue(failure.getMessage().contains("No space"), failure::toString);
    }

    private static String unspeculated(Map<String, String> settings, Function<Plan, Dataset<?, ?>> steps)
            throws Exception {
        LocalEngine.Job job = new LocalEngine.Job(() -> program(steps), List.of(), List.of(), settings, false, false);
        return LocalJobEngine.withRun(
                job,
                UnaryOperator.identity(),
                new LocalStorage(),
                run -> run.planned().settings().getOrDefault(JobPlan.UNSPECULATED, ""));
    }

    private static Dataset<?, ?> sendsSums(Plan plan) {
        return numbers(plan)
                .mapWithKey((n, none) -> n)
                .groupBy(n -> n % 2)
                .fold(Long::sum)
                .map(sum -> Files.writeString(Path.of("sent"), "" + sum).toString());
    }

    @Test
    void onlyStatelessStagesAreSpeculatedUnlessTheJobAsks() throws Exception {
        assertEquals("", unspeculated(Map.of(), plan -> numbers(plan).mapWithKey((n, none) -> n + 1)));
        assertEquals("1", unspeculated(Map.of(), TaskEndTest::sendsSums));
        assertEquals("", unspeculated(Map.of(), plan -> sendsSums(plan.speculation(true))));
        assertEquals("", unspeculated(Map.of("rondo.speculation", "true"), TaskEndTest::sendsSums));
    }
}
