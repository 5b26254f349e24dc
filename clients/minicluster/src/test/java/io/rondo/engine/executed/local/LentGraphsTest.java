package io.rondo.engine.executed.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.recorded.FailedAt;
import io.rondo.plan.cores.IdleCores;
import io.rondo.plan.spi.LocalEngine;
import io.rondo.testing.Rounds;
import io.rondo.testing.graph.Habit;
import io.rondo.testing.graph.RandomGraph;
import io.rondo.testing.graph.Trial;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random programs give the same files, map outputs, counters and failures with no, one and seven lent cores. The cores come
 * and go, and the clock jumps, at random. {@code -Drondo.programs} and {@code -Drondo.seed} choose the programs.
 */
@Tag("slow")
class LentGraphsTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final long ENOUGH_MEMORY = 256 << 20;
    private static final long NO_MEMORY = 1 << 10;

    @TempDir
    Path directory;

    /** Counts how often the task's thread reads it, and may kill the attempt at one of these times. */
    private static final class JumpingClock implements LongSupplier {
        private final Thread owner = Thread.currentThread();
        private final AtomicLong now = new AtomicLong();
        private final Random random;
        private long untilKill;

        JumpingClock(long seed, long untilKill) {
            this.random = new Random(seed);
            this.untilKill = untilKill;
        }

        @Override
        public long getAsLong() {
            if (Thread.currentThread() == owner && --untilKill == 0) {
                throw new CancellationException("killed");
            }
            return now.addAndGet(random.nextInt(4) == 0 ? 200_000_000 : random.nextInt(100_000));
        }
    }

    @Test
    @Timeout(value = 6, unit = TimeUnit.HOURS)
    void noResultShowsTheLentCores() throws Exception {
        for (long seed = SEED; seed < SEED + Integer.getInteger("rondo.programs", Rounds.of(4, 20)); seed++) {
            RandomGraph graph = new RandomGraph(seed, Habit.chosen());
            Path in = directory.resolve(seed + "-in");
            RandomGraph.Scale scale = RandomGraph.Scale.SEVERAL_BATCHES;
            if (graph.prepare(in, scale).isPresent()) {
                LocalEngine.Job job = new LocalEngine.Job(
                        RandomGraph.Job::new,
                        graph.arguments(in, directory.resolve("out")),
                        List.of(),
                        Trial.settings(graph, scale, 0),
                        false,
                        false);
                List<String> alone = outcome(job, 0, ENOUGH_MEMORY, new JumpingClock(seed, 0));
                assertEquals(alone, outcome(job, 1, NO_MEMORY, new JumpingClock(seed, 0)), graph::toString);
                outcome(job, 7, ENOUGH_MEMORY, new JumpingClock(seed, 1L + Math.floorMod(31 * seed, 500)));
                assertEquals(alone, outcome(job, 7, ENOUGH_MEMORY, new JumpingClock(seed, 0)), graph::toString);
            }
        }
    }

    private static List<String> outcome(LocalEngine.Job job, int count, long memory, JumpingClock clock) {
        IdleCores cores = IdleCores.open(() -> clock.random.nextInt(50) == 0 ? 0 : count, clock);
        try (cores) {
            return LocalJobEngine.withRun(job, UnaryOperator.identity(), new LocalStorage(), planned -> {
                try (LocalRun run = new LocalRun(job, planned.planned(), uri -> new LocalStorage(), memory)) {
                    LocalEngine.Outcome outcome = run.run();
                    List<String> found =
                            new ArrayList<>(List.of(outcome.counters().toString()));
                    outcome.files()
                            .forEach((output, files) -> files.forEach(
                                    (name, bytes) -> found.add(output + "/" + name + " " + Arrays.hashCode(bytes))));
                    run.mapOutputs()
                            .forEach((stage, outputs) -> outputs.forEach(output -> found.add(
                                    stage + " " + output.in(Path.of("map")).digest())));
                    return found;
                }
            });
        } catch (Exception e) {
            return List.of(e.toString(), FailedAt.in(e).toString());
        }
    }
}
