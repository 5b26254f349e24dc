package io.rondo.tests.hadoop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.Settings;
import io.rondo.base.fault.FaultPoint;
import io.rondo.base.rpc.PeerRole;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.mapreduce.job.HadoopCounters;
import io.rondo.minicluster.Machines;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import io.rondo.tests.buckets.Printed;
import io.rondo.tests.faults.machines.QuickStarting;
import io.rondo.tests.processes.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.mapreduce.Counters;
import org.apache.hadoop.mapreduce.Job;
import org.apache.hadoop.mapreduce.TaskCounter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sends {@code kill -9} to each kind of process while a Hadoop job stands at each step of its commit. */
@Tag("own-jvm")
class HadoopKillsTest {
    /** In the order in which a job reaches them. {@code -Drondo.points=N} takes only every Nth. */
    private static final List<FaultPoint> POINTS = List.of(
            FaultPoint.SINK_RESERVING,
            FaultPoint.SINK_RESERVED,
            FaultPoint.ATTEMPT_SEALED,
            FaultPoint.SINK_PREPARING,
            FaultPoint.SINK_PREPARED,
            FaultPoint.SINK_PUBLISHING,
            FaultPoint.SINK_PUBLISHED,
            FaultPoint.SINK_CLEANING,
            FaultPoint.SINK_CLEANED);

    @TempDir
    Path directory;

    private Gates gates;
    private String input;
    private String cache;
    private ProcessCluster cluster;
    private RemoteStore remote;
    private final List<Process> clients = new ArrayList<>();

    private enum Victim {
        TASK,
        WORKER,
        MASTER,
        CLIENT
    }

    @BeforeEach
    void writeInput() throws IOException {
        gates = new Gates(directory.resolve("gates"));
        input = Files.writeString(directory.resolve("in"), SideFilesJob.TEXT)
                .toUri()
                .toString();
        cache = Files.writeString(directory.resolve("cache"), SideFilesJob.CACHE)
                .toUri()
                .toString();
    }

    @AfterEach
    void stop() {
        clients.forEach(Process::destroyForcibly);
        if (remote != null) {
            remote.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Tag("full")
    @Timeout(300)
    void theOutputIsWholeAfterKillsAroundTheDecision() throws Exception {
        startCluster();
        killOnCluster(Victim.TASK, FaultPoint.SINK_PUBLISHED);
        killOnCluster(Victim.CLIENT, FaultPoint.SINK_PREPARING);
        killWithoutCluster(FaultPoint.SINK_PUBLISHING);
    }

    @Test
    @Tag("full")
    @Timeout(120)
    void aRecoveryThatFindsThePreparedFilesLostSaysSoAndFails() throws Exception {
        Path output = directory.resolve("alone").resolve("out");
        Path runs = directory.resolve("runs");
        gates.close(FaultPoint.SINK_PUBLISHING);
        client(output, "rondo.run-directory=" + runs);
        ProcessHandle run = gates.awaitHeld();
        kill(run);
        gates.open(run);
        try (Stream<Path> hidden = Files.walk(output.getParent())) {
            Files.delete(hidden.filter(file -> file.endsWith("ready/part-r-00000"))
                    .findFirst()
                    .orElseThrow());
        }
        Printed.by("Recover", runs.toString()).is(1, "the job has to run again");
        assertEquals(List.of(), List.of(output.getParent().toFile().list()));
        assertEquals(List.of(), List.of(runs.toFile().list()));
    }

    @Test
    @Tag("faults")
    @Timeout(3_600)
    void theOutputIsWholeOrAbsentAfterEachKillAtEachStep() throws Exception {
        startCluster();
        int every = Integer.getInteger("rondo.points", 1);
        int count = 0;
        for (FaultPoint point : POINTS) {
            for (Victim victim : Victim.values()) {
                if (count++ % every == 0) {
                    killOnCluster(victim, point);
                }
            }
            if (count++ % every == 0) {
                killWithoutCluster(point);
            }
        }
    }

    private void startCluster() {
        Settings settings = Settings.of(
                Map.of("rondo.session-timeout", "8s", "rondo.worker-timeout", "15s", "rondo.drain-timeout", "0s"));
        cluster = ProcessCluster.start(
                new MiniClusterSettings(directory.resolve("cluster"), false, 1, 1, 1, settings),
                new QuickStarting(new Machines() {
                    @Override
                    public String address(String daemon) {
                        return "127.0.0.1";
                    }

                    @Override
                    public List<String> command(String daemon, List<String> words) {
                        List<String> gated = new ArrayList<>(words);
                        gated.set(words.indexOf("-cp") + 1, gates.classPath());
                        return gated;
                    }
                }));
        remote =
                RemoteStore.open(PeerRole.CLIENT, cluster.addresses(), settings).mustAnswer();
    }

    private Process client(Path output, String setting) throws IOException {
        Process client = new ProcessBuilder(ChildJvm.command(
                        "-Djava.io.tmpdir=" + Files.createDirectories(directory.resolve("tmp")),
                        "-cp",
                        gates.classPath(),
                        SideFilesJob.class.getName(),
                        "-Dmapreduce.framework.name=rondo",
                        "-D" + setting,
                        input,
                        cache,
                        output.toUri().toString()))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("client.log").toFile())
                .start();
        clients.add(client);
        return client;
    }

    private void killOnCluster(Victim victim, FaultPoint point) throws Exception {
        Path output = directory.resolve(victim + "-at-" + point).resolve("out");
        gates.close(point);
        Process client = null;
        Job job = null;
        if (victim == Victim.CLIENT) {
            client = client(output, "rondo.cluster=" + cluster.addresses());
        } else {
            Configuration conf = new Configuration();
            conf.set("mapreduce.framework.name", "rondo");
            conf.set("rondo.cluster", cluster.addresses());
            job = SideFilesJob.of(conf, input, cache, output.toUri().toString());
            job.submit();
        }
        ProcessHandle task = gates.awaitHeld();
        assertShows(output, POINTS.indexOf(point) >= POINTS.indexOf(FaultPoint.SINK_PUBLISHED));
        switch (victim) {
            case TASK -> kill(task);
            case CLIENT -> kill(client.toHandle());
            case WORKER -> {
                cluster.kill("worker-0");
                cluster.startWorker(0);
            }
            case MASTER -> {
                cluster.kill("master-0");
                cluster.startMaster(0);
            }
        }
        gates.open(task);
        JobClient jobs = JobClient.connect(remote.addresses(), remote.rpc());
        JobStatus end = jobs.await(jobs.list(1).get(0).job(), status -> {});
        assertEquals(JobState.SUCCEEDED, end.state(), () -> output + ": " + end.failure());
        assertTrue(job == null || job.waitForCompletion(false), output::toString);
        Counters counters = job == null ? HadoopCounters.toHadoop(end.counters()) : job.getCounters();
        assertEquals(5, counters.findCounter("test", "words").getValue(), output::toString);
        assertEquals(2, counters.findCounter(TaskCounter.MAP_INPUT_RECORDS).getValue(), output::toString);
        assertEquals(3, counters.findCounter(TaskCounter.REDUCE_OUTPUT_RECORDS).getValue(), output::toString);
        assertNothingElseIsLeft(output);
    }

    /** A run that had committed is finished by {@code rondo recover}, and any other undone by the same command. */
    private void killWithoutCluster(FaultPoint point) throws Exception {
        Path output = directory.resolve("alone-at-" + point).resolve("out");
        Path runs = directory.resolve("runs");
        gates.close(point);
        client(output, "rondo.run-directory=" + runs);
        ProcessHandle run = gates.awaitHeld();
        kill(run);
        gates.open(run);
        assertShows(output, POINTS.indexOf(point) >= POINTS.indexOf(FaultPoint.SINK_PUBLISHED));
        if (POINTS.indexOf(point) >= POINTS.indexOf(FaultPoint.SINK_PUBLISHING)) {
            Printed.by("Recover", runs.toString()).is(0, "Finished a run");
        } else {
            int exit = client(output, "rondo.run-directory=" + runs).waitFor();
            assertEquals(0, exit, Files.readString(directory.resolve("client.log")));
        }
        assertNothingElseIsLeft(output);
        assertEquals(List.of(), List.of(runs.toFile().list()));
    }

    private static void kill(ProcessHandle process) {
        process.destroyForcibly();
        process.onExit().join();
    }

    private static void assertShows(Path output, boolean whole) throws IOException {
        assertEquals(whole, Files.exists(output), output::toString);
        assertEquals(
                whole ? SideFilesJob.OUTPUT : Map.of(),
                SideFilesJob.files(new org.apache.hadoop.fs.Path(output.toUri()), new Configuration()),
                output::toString);
    }

    private static void assertNothingElseIsLeft(Path output) throws IOException {
        assertShows(output, true);
        assertEquals(List.of("out"), List.of(output.getParent().toFile().list()), output::toString);
    }
}
