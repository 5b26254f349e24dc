package io.rondo.minicluster.programs;

import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.base.config.Settings;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.testing.graph.Expected.Found;
import io.rondo.testing.graph.Habit;
import io.rondo.testing.graph.RandomGraph;
import io.rondo.testing.graph.Trial;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random programs give what a plain interpreter gives, at each size and with any settings. {@code docs/faults.md} lists
 * the properties that choose the programs and the engine.
 */
class RandomGraphsTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int MAX_FAILURES = Integer.getInteger("rondo.failures", 5);

    @TempDir
    Path directory;

    @Test
    @Timeout(value = 6, unit = TimeUnit.HOURS)
    void programsGiveWhatTheInterpreterGives() throws Exception {
        int programs = Integer.getInteger("rondo.programs", 30);
        if (!Boolean.getBoolean("rondo.minicluster")) {
            check(programs, RandomGraphsTest::locally);
            return;
        }
        Settings unsynced = Settings.of(Map.of("rondo.durability", "none"));
        try (MiniCluster cluster =
                MiniCluster.start(MiniClusterSettings.small().with(1, 1, 2).with(unsynced))) {
            check(
                    programs,
                    (arguments, settings, out) ->
                            Found.in(out, cluster.run(job(arguments, settings)).counters()));
        }
    }

    private void check(int programs, Trial.Runner runner) throws Exception {
        Map<Trial.Verdict, Integer> verdicts = new EnumMap<>(Trial.Verdict.class);
        List<Long> failed = new ArrayList<>();
        AssertionError first = null;
        for (long seed = SEED; seed < SEED + programs && failed.size() < MAX_FAILURES; seed++) {
            try {
                RandomGraph graph = new RandomGraph(seed, Habit.chosen());
                verdicts.merge(Trial.of(graph, directory.resolve("seed" + seed), runner), 1, Integer::sum);
            } catch (AssertionError e) {
                System.out.println(e.getMessage());
                failed.add(seed);
                first = first == null ? e : first;
            }
        }
        System.out.println("From seed " + SEED + ": " + verdicts + ", failed " + failed);
        if (first != null) {
            throw new AssertionError("The seeds " + failed + " fail. The first: " + first.getMessage(), first.getCause());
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
