package io.rondo.tests.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.SaveMode;
import io.rondo.base.config.Settings;
import io.rondo.base.fault.FaultPoint;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.submit.JobPreparation;
import io.rondo.testing.graph.Expected;
import io.rondo.testing.graph.Habit;
import io.rondo.testing.graph.RandomGraph;
import io.rondo.testing.graph.RandomGraph.Scale;
import io.rondo.testing.graph.Trial;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs random graphs of steps, and in each kills a worker, the leading master or both when a random task begins.
 * Results and counters must be exact. {@code -Drondo.programs=N} runs more.
 */
class KilledGraphsTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());

    @TempDir
    Path directory;

    @Test
    @Tag("full")
    void resultsAndCountersAreExactWhateverIsKilled() throws Exception {
        try (FaultCluster cluster = FaultCluster.patient(directory.resolve("cluster"), true)) {
            for (long seed = SEED; seed < SEED + Integer.getInteger("rondo.programs", 2); seed++) {
                run(seed, cluster);
            }
        }
    }

    private void run(long seed, FaultCluster cluster) throws Exception {
        RandomGraph graph = new RandomGraph(seed, EnumSet.of(Habit.NULLS, Habit.ODD_DOUBLES, Habit.DECIMAL_SCALES));
        Path in = directory.resolve(seed + "/in");
        Path out = directory.resolve(seed + "/out");
        Optional<Expected> expected = graph.prepare(in, Scale.ONE_BATCH);
        if (expected.isEmpty()) {
            return;
        }
        JobSubmission submission =
                prepare(cluster, graph.arguments(in, out), Trial.settings(graph, Scale.ONE_BATCH, 0));
        // The first attempts reserve the outputs. If stages are skipped, the last ones of the commit may be hit.
        int outputs = submission.outputs().size();
        int certain = submission.stages().stream()
                .filter(stage -> stage.awaits().isEmpty() || stage.kind() == StageKind.MAP)
                .mapToInt(StageSpec::tasks)
                .sum();
        int tasks = Math.min(submission.mapTasks() + submission.reduceTasks(), certain + 3 * outputs);
        int attempt = outputs + 1 + new SplittableRandom(seed).nextInt(tasks);
        int victims = Math.floorMod(seed, 3);
        FaultTrap trap = cluster.set(new FaultTrap(FaultPoint.ATTEMPT_BEGINS, Daemon.Kind.WORKER, attempt, worker -> {
            Daemon master = cluster.leader(Daemon.Kind.MASTER);
            if (victims != 0) {
                cluster.kill(worker);
            }
            if (victims != 1) {
                cluster.kill(master);
                cluster.expire(master);
            }
        }));
        JobStatus end = cluster.jobs.await(cluster.jobs.submit(submission), status -> {});
        assertEquals(JobState.SUCCEEDED, end.state(), () -> graph + ": " + end.failure());
        FaultCluster.WAIT.until("the daemons were killed", trap::sprung);
        assertEquals(
                Optional.empty(),
                expected.get().difference(Expected.Found.in(out, end.counters()), out),
                graph::toString);
        cluster.heal();
    }

    private static JobSubmission prepare(FaultCluster cluster, List<String> arguments, Map<String, String> settings) {
        try (LoadedProgram program = LoadedProgram.load(List.of(), RandomGraph.Job.class.getName())) {
            return new JobPreparation(cluster.store, cluster.storages::of, new PathResolution(true))
                    .prepare(JobRequest.of(
                            program, arguments, List.of(), settings, Settings.of(Map.of()), SaveMode.ERROR_IF_EXISTS));
        }
    }
}
