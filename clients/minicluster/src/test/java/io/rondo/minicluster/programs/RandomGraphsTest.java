package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.testing.graph.RandomGraph;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random graphs of steps give the same on lists, in the local runner and on a cluster. {@code -Drondo.programs=2000}
 * runs more.
 */
class RandomGraphsTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());

    @TempDir
    Path directory;

    private TestJob job(long seed) throws IOException {
        RandomGraph graph = new RandomGraph(seed);
        graph.writeInputs(directory.resolve(seed + "/in"));
        List<String> arguments = List.of(
                String.valueOf(seed),
                directory.resolve(seed + "/in").toString(),
                directory.resolve(seed + "/out").toString());
        return new TestJob(RandomGraph.Job.class, arguments, List.of(), graph.settings(), false);
    }

    @Test
    void theLocalRunnerGivesWhatListsGive() throws IOException {
        for (long seed = SEED; seed < SEED + Integer.getInteger("rondo.programs", 300); seed++) {
            RandomGraph graph = new RandomGraph(seed);
            TestJob job = job(seed);
            LocalJobRunner.Result result = assertDoesNotThrow(() -> LocalJobRunner.run(job), graph::toString);
            graph.check(output -> result.text(output == 0 ? "main" : "main-" + (output + 1)), result.counters());
        }
    }

    @Test
    void aClusterGivesWhatListsGive() throws IOException {
        try (MiniCluster cluster = MiniCluster.start(MiniClusterSettings.small().with(1, 1, 2))) {
            for (long seed = SEED; seed < SEED + Integer.getInteger("rondo.programs", 40); seed++) {
                RandomGraph graph = new RandomGraph(seed);
                TestJob job = job(seed);
                graph.check(
                        directory.resolve(seed + "/out"),
                        assertDoesNotThrow(() -> cluster.run(job), graph::toString)
                                .counters());
            }
        }
    }
}
