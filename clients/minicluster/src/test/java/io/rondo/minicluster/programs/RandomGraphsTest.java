package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.base.config.Settings;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.testing.Rounds;
import io.rondo.testing.graph.Expected;
import io.rondo.testing.graph.Expected.Found;
import io.rondo.testing.graph.Habit;
import io.rondo.testing.graph.RandomGraph;
import io.rondo.testing.graph.RandomGraph.Scale;
import io.rondo.testing.graph.Trial;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random programs give what a plain interpreter gives, at each size and with any settings. {@code -Drondo.programs},
 * {@code -Drondo.seed} and {@code -Drondo.habits} choose the programs; {@code -Drondo.minicluster=true} runs them on a
 * cluster.
 */
@Tag("slow")
class RandomGraphsTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int MAX_FAILURES = Integer.getInteger("rondo.failures", 5);

    @TempDir
    Path directory;

    @Test
    @Timeout(value = 6, unit = TimeUnit.HOURS)
    void programsGiveWhatTheInterpreterGives() throws Exception {
        int programs = Integer.getInteger("rondo.programs", Rounds.of(10, 30));
        if (!Boolean.getBoolean("rondo.minicluster")) {
            check(programs, Habit.chosen(), RandomGraphsTest::locally);
            return;
        }
        try (MiniCluster cluster = startCluster()) {
            check(
                    programs,
                    Habit.chosen(),
                    (arguments, settings, out) ->
                            Found.in(out, cluster.run(job(arguments, settings)).counters()));
        }
    }

    /** Programs run side by side, so a worker that dies between two jobs of one dies under the job of another. */
    @Test
    @Timeout(value = 6, unit = TimeUnit.HOURS)
    @Tag("full")
    void programsSurviveWorkersThatHaveNoMemoryAndDie() throws Exception {
        Settings starved = Settings.of(Map.of("rondo.durability", "none", "rondo.worker-memory", "1k"));
        Set<Habit> habits = Habit.chosen();
        habits.remove(Habit.EFFECT_BEFORE_SORT); // a task that runs again repeats what it does outside the job
        AtomicInteger jobs = new AtomicInteger();
        AtomicLong spills = new AtomicLong();
        try (MiniCluster cluster =
                MiniCluster.start(MiniClusterSettings.small().with(1, 1, 2).with(starved))) {
            check(Integer.getInteger("rondo.programs", Rounds.of(2, 6)), habits, (arguments, settings, out) -> {
                synchronized (jobs) {
                    if (jobs.incrementAndGet() % 3 == 0) {
                        cluster.stopWorker(1);
                        cluster.startWorker(1);
                    }
                }
                Map<String, String> patient = new TreeMap<>(settings);
                patient.put("rondo.max-attempts", "10");
                Map<String, Long> counters =
                        cluster.run(job(arguments, patient)).counters();
                spills.addAndGet(counters.getOrDefault("rondo.spills", 0L));
                return Found.in(out, counters);
            });
        }
        System.out.println(jobs + " jobs have spilled " + spills + " times");
    }

    /** Only a cluster counts the skipped rows. A filter may well skip none, so it draws until programs do. */
    @Test
    @Tag("full")
    void filtersOnRangesSkipRowsAndChangeNoResult() throws Exception {
        Set<Long> skipping = new HashSet<>();
        try (MiniCluster cluster = startCluster()) {
            for (long seed = SEED; skipping.size() < 2; seed++) {
                assertTrue(seed < SEED + 30, "From seed " + SEED + ", only these programs skip rows: " + skipping);
                RandomGraph graph = new RandomGraph(seed, Set.of(Habit.RANGE_FILTER));
                Path in = directory.resolve(seed + "-in");
                Path out = directory.resolve(seed + "-out");
                Optional<Expected> expected = graph.prepare(in, Scale.ONE_BATCH);
                if (expected.isPresent()) {
                    Map<String, Long> counters = cluster.run(
                                    job(graph.arguments(in, out), Trial.settings(graph, Scale.ONE_BATCH, 0)))
                            .counters();
                    assertEquals(
                            Optional.empty(), expected.get().difference(Found.in(out, counters), out), graph::toString);
                    if (counters.getOrDefault("rondo.map-skipped-records", 0L) > 0) {
                        skipping.add(seed);
                    }
                }
            }
        }
    }

    private static MiniCluster startCluster() throws Exception {
        Settings unsynced = Settings.of(Map.of("rondo.durability", "none"));
        return MiniCluster.start(MiniClusterSettings.small().with(1, 1, 2).with(unsynced));
    }

    private void check(int programs, Set<Habit> habits, Trial.Runner runner) {
        Map<Trial.Grade, Integer> verdicts = new ConcurrentSkipListMap<>();
        NavigableMap<Long, Throwable> failures = new ConcurrentSkipListMap<>();
        AtomicLong next = new AtomicLong(SEED);
        IntStream.range(0, programs).parallel().forEach(program -> {
            if (failures.size() < MAX_FAILURES) {
                long seed = next.getAndIncrement();
                try {
                    RandomGraph graph = new RandomGraph(seed, habits);
                    verdicts.merge(Trial.of(graph, directory.resolve("seed" + seed), runner), 1, Integer::sum);
                } catch (Exception | AssertionError e) {
                    System.out.println(e.getMessage());
                    failures.put(seed, e);
                }
            }
        });
        System.out.println("From seed " + SEED + ": " + verdicts + ", failed " + failures.keySet());
        if (!failures.isEmpty()) {
            Throwable first = failures.firstEntry().getValue();
            fail("The seeds " + failures.keySet() + " fail. The first:\n" + first.getMessage(), first);
        }
    }

    private static Found locally(List<String> arguments, Map<String, String> settings, Path out) throws Exception {
        LocalJobRunner.Result result = LocalJobRunner.run(job(arguments, settings));
        int outputs = result.files().size();
        return new Found(
                IntStream.rangeClosed(1, outputs)
                        .mapToObj(output -> result.text(output == 1 ? "main" : "main-" + output))
                        .toList(),
                result.counters());
    }

    private static TestJob job(List<String> arguments, Map<String, String> settings) {
        return new TestJob(RandomGraph.Job.class, arguments, List.of(), settings, false);
    }
}
