package io.rondo.minicluster;

import static io.rondo.testing.Conditions.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.rondo.api.SaveMode;
import io.rondo.base.config.Settings;
import io.rondo.base.rpc.PeerRole;
import io.rondo.client.Rondo;
import io.rondo.client.engine.ReproducibleJar;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.job.ReducerCount;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.submit.JobPreparation;
import io.rondo.minicluster.Litterer.Trace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One user's jobs follow each other in one process of a worker, and meet nothing of each other there. */
@Tag("full")
class WarmProcessesTest {
    /** The long form has 1,000. */
    private static final int JOBS = Integer.getInteger("rondo.warm-jobs", 40);

    @TempDir
    static Path directory;

    private static ProcessCluster cluster;
    private static RemoteStore remote;
    private static JobClient jobs;
    private static int count;

    private record Ran(long process, String found) {}

    @BeforeAll
    static void start() throws IOException {
        Settings settings = Settings.of(Map.of("rondo.task-heap", "128m", "rondo.slots", "2"));
        cluster = ProcessCluster.start(new MiniClusterSettings(directory.resolve("cluster"), false, 1, 1, 1, settings));
        remote =
                RemoteStore.open(PeerRole.CLIENT, cluster.addresses(), settings).mustAnswer();
        jobs = JobClient.connect(remote.addresses(), remote.rpc());
    }

    @AfterAll
    static void stop() {
        remote.close();
        cluster.close();
    }

    /** No two jobs have equal jars. */
    private static Path newJar() throws Exception {
        SortedMap<String, Path> files = new TreeMap<>();
        for (Class<?> type : Litterer.class.getNestMembers()) {
            String name = type.getName().replace('.', '/') + ".class";
            files.put(name, Path.of(type.getResource("/" + name).toURI()));
        }
        files.put("number", Files.writeString(directory.resolve("number"), Integer.toString(++count)));
        Path jar = directory.resolve(count + ".jar");
        ReproducibleJar.write(files, jar);
        return jar;
    }

    private static Ran run(String user, Object deed, Map<String, String> settings) throws Exception {
        return run(user, deed, settings, 0);
    }

    private static String submit(String user, Object deed, Map<String, String> settings, long unfit) throws Exception {
        List<Path> jars = List.of(newJar());
        try (LoadedProgram program = LoadedProgram.load(jars, Litterer.class.getName())) {
            JobSubmission job = new JobPreparation(
                            remote.store(), new Storages(remote.store())::of, new PathResolution(false))
                    .prepare(new JobRequest(
                            program,
                            jars,
                            List.of(deed.toString(), "rondo:/" + count, Long.toString(unfit)),
                            List.of(),
                            List.of(),
                            settings,
                            SaveMode.ERROR_IF_EXISTS,
                            2 << 20,
                            new ReducerCount(1, 1),
                            user));
            return jobs.submit(job);
        }
    }

    private static Ran run(String user, Object deed, Map<String, String> settings, long unfit) throws Exception {
        assertNull(jobs.await(submit(user, deed, settings, unfit), status -> {}).failure());
        String line = new String(remote.store().readAll("/" + count + "/part-r-00000"), StandardCharsets.UTF_8);
        String[] words = line.substring(0, line.indexOf('\t')).split(" ", 2);
        return new Ran(Long.parseLong(words[0]), words[1]);
    }

    private static Ran run(Object deed) throws Exception {
        return run("ann", deed, Map.of());
    }

    private static String workersLog() throws IOException {
        return Files.readString(directory.resolve("cluster/logs/worker-0.log"));
    }

    @ParameterizedTest
    @EnumSource
    void theNextJobFindsNoTrace(Trace trace) throws Exception {
        Ran first = run(trace);
        Ran next = run(Trace.NONE);

        assertEquals("[]", next.found());
        assertEquals(trace.removable, first.process() == next.process(), workersLog());
        if (!trace.removable) {
            until("the process ends", () -> ProcessHandle.of(first.process()).isEmpty());
        }
    }

    @Test
    void twoUsersNeverShareAProcess() throws Exception {
        long anns = run(Trace.NONE).process();

        assertNotEquals(anns, run("bob", Trace.NONE, Map.of()).process());
        assertEquals(anns, run(Trace.NONE).process());
    }

    @Test
    void whatFailsInAWarmProcessIsRetriedInAFreshOne() throws Exception {
        long warm = run(Trace.NONE).process();

        assertNotEquals(warm, run("ann", Trace.NONE, Map.of(), warm).process());
    }

    @Test
    void aTaskWithOneAttemptGetsAFreshProcess() throws Exception {
        long warm = run(Trace.NONE).process();

        assertNotEquals(
                warm,
                run("ann", Trace.NONE, Map.of("mapreduce.map.maxattempts", "1"), warm)
                        .process());
        assertEquals(warm, run(Trace.NONE).process());
    }

    @Test
    void aFailureInAWarmProcessCountsAsAnAttempt() throws Exception {
        run(Trace.NONE);

        String job = submit("ann", "unknown", Map.of("mapreduce.map.maxattempts", "2"), 0);

        assertNotNull(jobs.await(job, status -> {}).failure());
        assertEquals(
                2,
                jobs.show(job).attempts().stream()
                        .filter(attempt -> attempt.attempt().kind() == StageKind.MAP)
                        .count());
    }

    @Test
    void aJobCanAskForFreshProcesses() throws Exception {
        long warm = run(Trace.NONE).process();

        assertNotEquals(
                warm,
                run("ann", Trace.NONE, Map.of("rondo.jvm-per-task", "true")).process());
    }

    @Test
    void aWarmProcessGivesItsMemoryToAJobThatNeedsAll() throws Exception {
        long warm = run(Trace.NONE).process();
        long total = jobs.workers().get(0).memory().total();

        long large = run("ann", Trace.NONE, Map.of("rondo.task-memory", Long.toString(total)))
                .process();

        assertTrue(ProcessHandle.of(warm).isEmpty());
        run(Trace.NONE);
        assertTrue(ProcessHandle.of(large).isEmpty());
    }

    /** Each limit is less than what the short form would add if every job left its classes, a thread or a file. */
    @Test
    @Timeout(1_800)
    void manyJobsWithDifferingJarsLeaveTheWorkerLevel() throws Exception {
        for (int job = 0; job < 20; job++) {
            run(Trace.STATIC_FIELD);
        }
        Map<String, Long> before = resources();
        for (int part = 0; part < 4; part++) {
            long begun = System.nanoTime();
            for (int job = 0; job < JOBS / 4; job++) {
                run(Trace.STATIC_FIELD);
            }
            System.out.println((System.nanoTime() - begun) / 1_000_000 / (JOBS / 4) + " ms a job, " + resources());
        }
        Map<String, Long> after = resources();

        assertEquals(before.get("process"), after.get("process"), workersLog());
        before.forEach((name, first) -> assertTrue(
                after.get(name) - first < (name.endsWith("bytes") ? 8 << 20 : 20), before + " became " + after));
    }

    private static Map<String, Long> resources() throws Exception {
        Ran ran = run("measure");
        String[] found = ran.found().split(" ", -1);
        Map<String, Long> all = new TreeMap<>(Map.of(
                "process",
                ran.process(),
                "heap bytes",
                Long.parseLong(found[0]),
                "class bytes",
                Long.parseLong(found[1]),
                "copies of the program",
                Long.parseLong(found[2])));
        for (String kind : List.of("task", "fd")) {
            all.put("process's " + kind, entries(ran.process(), kind));
            all.put(
                    "worker's " + kind,
                    entries(cluster.processes().get("worker-0").pid(), kind));
        }
        return all;
    }

    private static long entries(long process, String kind) throws IOException {
        try (Stream<Path> all = Files.list(Path.of("/proc", Long.toString(process), kind))) {
            return all.count();
        }
    }

    /** Cached pools grow to their peak of concurrent calls and stay there, while a leak adds threads in every round. */
    @Test
    @Timeout(1_800)
    void anEmbeddedEnginesThreadsStayLevel() throws Exception {
        Set<Thread> ofOtherTests = Thread.getAllStackTraces().keySet();
        try (Rondo rondo = Rondo.embedded(Map.of("rondo.slots", "2"))) {
            List<Integer> threads = new ArrayList<>(List.of(threadsAfter(20, rondo, ofOtherTests)));
            for (int round = 0; round < 3; round++) {
                threads.add(threadsAfter(JOBS, rondo, ofOtherTests));
                if (threads.get(round + 1) - threads.get(round) < 20) {
                    return;
                }
            }
            fail("The threads reach no plateau: " + threads + " "
                    + Thread.getAllStackTraces().keySet());
        }
    }

    private static int threadsAfter(int runs, Rondo rondo, Set<Thread> ofOtherTests) throws Exception {
        for (int job = 0; job < runs; job++) {
            rondo.jars(newJar())
                    .run(
                            Litterer.class,
                            "NONE",
                            directory.resolve("out" + count).toString(),
                            "0");
        }
        return (int) Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !ofOtherTests.contains(thread))
                .count();
    }
}
