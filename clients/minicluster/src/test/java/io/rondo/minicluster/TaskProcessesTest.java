package io.rondo.minicluster;

import static io.rondo.testing.Conditions.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.SaveMode;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.base.config.Settings;
import io.rondo.base.rpc.PeerRole;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.job.ReducerCount;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.submit.JobPreparation;
import io.rondo.testing.Conditions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringTokenizer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Users' code in processes of its own: if it ends or exhausts its process, the worker keeps running and the user gets
 * the cause.
 */
@Tag("full")
@Timeout(60)
class TaskProcessesTest {
    private static final String INPUT = "one two two\nthree three three\n";
    private static final String AT_LINE_2 = "input rondo:/in, record at byte offset 12";
    private static final String WITH_ITS_TEXT = AT_LINE_2 + ", line 2: three three three";

    @TempDir
    static Path directory;

    private static ProcessCluster cluster;
    private static RemoteStore remote;
    private static JobClient jobs;

    private String output;
    private final Map<String, String> asked = new HashMap<>();

    @BeforeAll
    static void start() throws IOException {
        Settings settings = Settings.of(Map.of("rondo.task-heap", "128m", "rondo.max-attempts", "2"));
        cluster = ProcessCluster.start(new MiniClusterSettings(directory, false, 1, 1, 1, settings));
        remote =
                RemoteStore.open(PeerRole.CLIENT, cluster.addresses(), settings).mustAnswer();
        jobs = JobClient.connect(remote.addresses(), remote.rpc());
        try (FileStore.StoreOutput out = remote.store().create("/in", false)) {
            byte[] bytes = INPUT.getBytes(StandardCharsets.US_ASCII);
            out.write(bytes, 0, bytes.length);
        }
    }

    @AfterAll
    static void stop() {
        remote.close();
        cluster.close();
    }

    @BeforeEach
    void nameOutput(TestInfo test) {
        output = "/out-" + test.getTestMethod().orElseThrow().getName();
    }

    @AfterEach
    void assertWorkerRuns() {
        assertTrue(cluster.processes().get("worker-0").isAlive());
    }

    /** Counts words. Subclasses do something else at the word "three". */
    private abstract static class Counting implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0)))
                    .map(mapper(), String.class, Long.class)
                    .fold(Long::sum)
                    .reducers(1)
                    .write(Text.table(args.get(1)));
        }

        Words mapper() {
            return new Words();
        }
    }

    private static class Words implements Mapper<Long, String, String, Long> {
        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) throws Exception {
            System.out.println("mapping " + line);
            for (StringTokenizer words = new StringTokenizer(line); words.hasMoreTokens(); ) {
                String word = words.nextToken();
                if (word.equals("three")) {
                    atThree();
                }
                out.emit(word, 1L);
            }
        }

        void atThree() throws IOException {
            System.out.println("three");
        }
    }

    static final class Plain extends Counting {}

    static final class Exits extends Counting {
        @Override
        Words mapper() {
            return new Words() {
                @Override
                void atThree() {
                    System.exit(3);
                }
            };
        }
    }

    static final class Halts extends Counting {
        @Override
        Words mapper() {
            return new Words() {
                @Override
                void atThree() {
                    Runtime.getRuntime().halt(4);
                }
            };
        }
    }

    static final class Hoards extends Counting {
        @Override
        Words mapper() {
            return new Words() {
                private final List<byte[]> hoard = new ArrayList<>();

                @Override
                void atThree() {
                    while (true) {
                        hoard.add(new byte[1 << 20]);
                    }
                }
            };
        }
    }

    static final class Endless extends Counting {
        @Override
        Words mapper() {
            return new Words() {
                private volatile boolean enough;

                @Override
                void atThree() {
                    while (!enough) {
                        Thread.onSpinWait();
                    }
                }
            };
        }
    }

    /** Ignores interrupts, and starts a process that would outlive it. */
    static final class Hangs extends Counting {
        @Override
        Words mapper() {
            return new Words() {
                private volatile boolean enough;

                @Override
                void atThree() throws IOException {
                    Process shell = new ProcessBuilder("sh", "-c", "sleep 1000 >&- & echo sleeper $!").start();
                    System.out.println(shell.inputReader().readLine());
                    while (!enough) {
                        Thread.onSpinWait();
                    }
                }
            };
        }
    }

    static final class Throws extends Counting {
        @Override
        Words mapper() {
            return new Words() {
                @Override
                void atThree() throws IOException {
                    throw new IOException("three is too many");
                }
            };
        }
    }

    static final class ReadsSideFile extends Counting {
        @Override
        Words mapper() {
            return new Words() {
                @Override
                public void setup(TaskContext context) throws IOException {
                    throw new IOException("it says: " + Files.readString(context.file("side ä.txt")));
                }
            };
        }
    }

    private String submit(Class<? extends Program> type, Path... sideFiles) {
        return jobs.submit(prepare(type, "rondo:/in", sideFiles));
    }

    private JobSubmission prepare(Class<? extends Program> type, String input, Path... sideFiles) {
        try (LoadedProgram program = LoadedProgram.load(List.of(), type.getName())) {
            JobPreparation preparation =
                    new JobPreparation(remote.store(), new Storages(remote.store())::of, new PathResolution(false));
            return preparation.prepare(new JobRequest(
                    program,
                    List.of(),
                    List.of(input, "rondo:" + output),
                    List.of(),
                    List.of(sideFiles),
                    asked,
                    SaveMode.ERROR_IF_EXISTS,
                    2 << 20,
                    new ReducerCount(1, 1),
                    "test"));
        }
    }

    private Failure failureOf(Class<? extends Program> type, Path... sideFiles) {
        JobStatus end = jobs.await(submit(type, sideFiles), status -> {});
        assertEquals(JobState.FAILED, end.state());
        assertTrue(remote.store().status(output).isEmpty(), "nothing is left of a failed job");
        return end.failure();
    }

    private static void assertFailure(Failure failure, String where, String... parts) {
        assertEquals(where, failure.where(), failure::toString);
        for (String part : parts) {
            assertTrue(failure.message().contains(part), failure::toString);
        }
    }

    @Test
    void aJobSucceeds() throws IOException {
        JobStatus end = jobs.await(submit(Plain.class), status -> {});
        assertEquals(JobState.SUCCEEDED, end.state(), () -> String.valueOf(end.failure()));
        try (FileStore.StoreInput in = remote.store().open(output + "/part-r-00000")) {
            byte[] bytes = new byte[100];
            int length = in.read(0, bytes, 0, bytes.length);
            assertEquals("one\t1\nthree\t3\ntwo\t2\n", new String(bytes, 0, length, StandardCharsets.US_ASCII));
        }
    }

    @Test
    void anExitIsReportedWithItsCaller() {
        Failure failure = failureOf(Exits.class);
        assertEquals("USER", failure.kind());
        assertFailure(failure, AT_LINE_2, "System.exit", "TaskProcessesTest$Exits");
        assertTrue(failure.log().contains("mapping three"), failure::toString);
    }

    @Test
    void aHaltIsReportedWithItsExitCode() {
        Failure failure = failureOf(Halts.class);
        assertEquals("USER", failure.kind());
        assertFailure(failure, "", "exited with code 4");
        assertTrue(failure.log().contains("mapping three"), failure::toString);
    }

    @Test
    void anExhaustedHeapIsReportedWithTheSettingToRaise() {
        Failure failure = failureOf(Hoards.class);
        assertEquals("RESOURCE", failure.kind());
        assertFailure(failure, AT_LINE_2, "out of memory", "MiB", "rondo.task-memory");
    }

    /** Each of four tasks keeps 60% of a heap for as long as it runs, and all share an object that notes its end in a file. */
    static final class Crowded implements Program {
        record Model(Path ends) implements AutoCloseable {
            @Override
            public void close() throws IOException {
                Files.writeString(ends, "closed");
            }
        }

        static final class Large implements Mapper<Long, Void, Long, Long> {
            private byte[][] table;

            @Override
            public void setup(TaskContext context) {
                table = new byte[(int) (Runtime.getRuntime().maxMemory() * 0.6) >> 16][1 << 16];
            }

            @Override
            public void map(Long number, Void none, Emitter<Long, Long> out) throws Exception {
                TaskContext.current()
                        .shared(
                                "model",
                                task -> new Model(Path.of(task.settings().get("ends"))));
                out.emit(0L, 1L + table[0][0]);
            }
        }

        @Override
        public void define(Plan plan, Args args) {
            plan.read(Range.of(400_000, 4)).map(Large.class).fold(Long::sum).write(Text.table(args.get(1)));
        }
    }

    @Test
    void tasksThatFitOnlyAloneSucceedAndTheirSharedObjectIsClosed() {
        Path ends = directory.resolve("ends");
        asked.put("ends", ends.toString());
        asked.put("rondo.task-memory", "128m");
        JobStatus end = jobs.await(submit(Crowded.class), status -> {});
        assertEquals(JobState.SUCCEEDED, end.state(), () -> String.valueOf(end.failure()));
        Conditions.until("the shared object is closed", () -> Files.exists(ends));
    }

    static final class TellsItsJvm extends Counting {
        @Override
        Words mapper() {
            return new Words() {
                @Override
                void atThree() throws IOException {
                    boolean large = Runtime.getRuntime().maxMemory() >= 300 << 20;
                    throw new IOException(
                            ZoneId.systemDefault() + ", " + System.getProperty("words") + ", large " + large);
                }
            };
        }
    }

    @Test
    void aJobGetsTheMemoryAndTheOptionsThatItAsksFor() {
        asked.put("rondo.task-memory", "320m");
        asked.put("rondo.task-java-options", "-Duser.timezone=Asia/Tokyo -XX:+UseG1GC '-Dwords=a b'");
        assertFailure(failureOf(TellsItsJvm.class), WITH_ITS_TEXT, "Asia/Tokyo, a b, large true");
    }

    @Test
    void optionsThatTheJvmRefusesAreNamedAsTheCause() {
        asked.put("rondo.task-java-options", "-XX:+NoSuchThing");
        Failure failure = failureOf(Plain.class);
        assertFailure(failure, "", "did not start", "rondo.task-java-options");
        assertTrue(failure.log().contains("NoSuchThing"), failure::toString);
    }

    @Test
    void aFileThatOnlyTheSubmitterHasIsNoFaultOfTheWorker() throws IOException {
        Path input = Files.writeString(directory.resolve("only-here"), INPUT);
        JobSubmission submission = prepare(Plain.class, input.toUri().toString());
        Files.delete(input);
        Failure failure = jobs.await(jobs.submit(submission), status -> {}).failure();
        assertEquals("USER", failure.kind());
        assertTrue(failure.message().contains(input + " is missing on the host of this task"), failure::toString);
    }

    @Test
    void moreMemoryThanTheMachineHasIsRefused() {
        asked.put("rondo.task-memory", "900t");
        assertFailure(failureOf(Plain.class), "", "asks for 900 TiB", "Lower rondo.task-memory");
    }

    @Test
    void anExceptionIsReportedWithItsPosition() {
        Failure failure = failureOf(Throws.class);
        assertEquals("USER", failure.kind());
        assertFailure(failure, WITH_ITS_TEXT, "java.io.IOException: three is too many", "atThree");
        assertTrue(failure.log().contains("mapping three"), failure::toString);
    }

    @Test
    void tasksCanOpenFilesThatWereSubmittedWithTheJob() throws IOException {
        Path side = Files.writeString(directory.resolve("side ä.txt"), "beside");
        assertFailure(failureOf(ReadsSideFile.class, side), "", "it says: beside");
        assertFailure(failureOf(ReadsSideFile.class), "", "No file side ä.txt was given with --files");
    }

    @Test
    @Timeout(120)
    void aHangingMapperIsKilledWithTheProcessesItStarted() throws Exception {
        // The limit also covers a new process's way to its first record, which takes seconds on a busy machine.
        asked.put("rondo.task-timeout", "12s");
        Failure failure = failureOf(Hangs.class);
        assertEquals("task-timeout", failure.code(), failure::toString);
        assertFailure(failure, AT_LINE_2, "done nothing for 12 s", "TaskProcessesTest$Hangs", "rondo.task-timeout");
        String sleeper = failure.log()
                .lines()
                .filter(line -> line.startsWith("sleeper "))
                .findFirst()
                .orElseThrow();
        ProcessHandle.of(Long.parseLong(sleeper.substring("sleeper ".length())))
                .ifPresent(process -> process.onExit().join());
    }

    @Test
    void aRunningTaskTellsItsStackAndTheHeapOfItsProcess() {
        String job = submit(Endless.class);
        until(
                "the mapper is seen in its loop",
                () -> jobs.stacks(job, "map").stacks().stream()
                        .anyMatch(stack -> stack.frames().toString().contains("atThree")
                                && stack.heap().orElseThrow().maxBytes() <= 128 << 20));
        assertEquals(List.of(), jobs.stacks(job, "reduce").stacks());
        jobs.kill(job, "its stack was seen");
        jobs.await(job, status -> {});
    }

    @Test
    void killingAJobEndsItsProcesses() {
        String job = submit(Endless.class);
        jobs.await(job, status -> {
            if (status.maps().running() > 0 && !status.state().isFinal()) {
                jobs.kill(job, "the test says so");
            }
        });
        assertEquals(JobState.KILLED, jobs.show(job).status().state());
        cluster.processes()
                .get("worker-0")
                .descendants()
                .forEach(child -> child.onExit().join());
        assertTrue(remote.store().status(output).isEmpty());
    }
}
