package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.Settings;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.security.Secrets;
import io.rondo.cli.SubmitCommand;
import io.rondo.client.engine.ReproducibleJar;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.hadoop.FsCommand;
import io.rondo.dfs.model.StorePath;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.Networks;
import io.rondo.minicluster.ProcessCluster;
import io.rondo.testing.Conditions;
import io.rondo.web.WebService;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.hadoop.fs.FileSystem;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/submit} in the place of {@code hadoop jar}, with a jar that has all its classes in {@code classes/} and {@code lib/}. */
@Tag("full")
@Tag("own-jvm")
class HadoopMainTest {
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    private static final String LIBRARY = """
            public class Upper extends org.apache.hadoop.mapreduce.Mapper<Object, Object, Object, Object> {
                static {
                    boolean again = System.setProperty("upper.loaded", "yes") != null;
                    if (again && Boolean.getBoolean("upper.once")) throw new Error("loaded twice");
                }
                protected void map(Object key, Object line, Context out) throws java.io.IOException, InterruptedException {
                    if (out.getConfiguration().getBoolean("fail", false)) throw new IllegalStateException("no " + line);
                    String secret = out.getConfiguration().get("fs.s3a.secret.key", "none");
                    out.write(null, new org.apache.hadoop.io.Text(line.toString().toUpperCase() + secret));
                }
            }
            """;

    private static final String DRIVER = """
            import org.apache.hadoop.fs.Path;
            import org.apache.hadoop.mapreduce.Job;
            import org.apache.hadoop.mapreduce.lib.jobcontrol.*;
            public class Driver {
                static ControlledJob job(String in, String out) throws Exception {
                    for (String site : java.util.List.of("core", "hdfs", "mapred", "yarn")) {
                        Driver.class.getResource("/" + site + "-site.xml").openStream().close();
                    }
                    Job job = Job.getInstance();
                    if (job.getConfiguration().getBoolean("copy", false)) {
                        job.getConfiguration().forEach(one -> job.getConfiguration().set(one.getKey(), one.getValue()));
                    }
                    if (!job.getConfiguration().getBoolean("identity", false)) {
                        job.setMapperClass(Upper.class);
                        job.setNumReduceTasks(0);
                    }
                    org.apache.hadoop.mapreduce.lib.input.FileInputFormat.addInputPath(job, new Path(in));
                    org.apache.hadoop.mapreduce.lib.output.FileOutputFormat.setOutputPath(job, new Path(out));
                    return new ControlledJob(job, null);
                }
                public static void main(String[] args) throws Exception {
                    if (args.length == 2) {
                        Job job = job(args[0], args[1]).getJob();
                        boolean succeeded = job.waitForCompletion(true);
                        System.out.print(succeeded ? "" : job.getStatus().getFailureInfo());
                        System.exit(succeeded ? 0 : 7);
                    }
                    System.setProperty("upper.once", "true");
                    new Upper();
                    ControlledJob first = job(args[0], args[1]);
                    ControlledJob second = job(args[1], args[2]);
                    second.addDependingJob(first);
                    JobControl control = new JobControl("chain");
                    control.addJobCollection(java.util.List.of(first, second));
                    new Thread(control).start();
                    new Thread(() -> {
                        while (!control.allFinished()) java.util.concurrent.locks.LockSupport.parkNanos(20_000_000);
                        control.stop();
                        System.out.println(control.getSuccessfulJobList().size() + " jobs");
                    }).start();
                }
            }
            """;

    /** It lies in one of Hadoop's packages, as TestDFSIO does. */
    private static final String TOOL = """
            package org.apache.hadoop.fs;
            import org.apache.hadoop.io.*;
            import org.apache.hadoop.mapreduce.*;
            public class OwnTool extends Mapper<LongWritable, Text, Object, Text> {
                protected void map(LongWritable key, Text line, Context out) throws java.io.IOException, InterruptedException {
                    Path side = new Path("hdfs:///in");
                    long length = side.getFileSystem(out.getConfiguration()).getFileStatus(side).getLen();
                    out.write(null, new Text(line + " " + length + " " + java.util.TimeZone.getDefault().getID()));
                }
                public static void main(String[] args) throws Exception {
                    Job job = Job.getInstance();
                    FileSystem.get(job.getConfiguration()).delete(new Path("hdfs:///out"), true);
                    new Path("hdfs:/in").getFileSystem(job.getConfiguration()).close();
                    job.setMapperClass(OwnTool.class);
                    job.setNumReduceTasks(0);
                    job.addCacheFile(new java.net.URI("hdfs:///in#cached"));
                    org.apache.hadoop.mapreduce.lib.input.FileInputFormat.addInputPath(job, new Path("hdfs:///in"));
                    org.apache.hadoop.mapreduce.lib.output.FileOutputFormat.setOutputPath(job, new Path("hdfs:///out"));
                    job.waitForCompletion(true);
                    org.slf4j.LoggerFactory.getLogger(OwnTool.class).info("the result");
                    org.slf4j.LoggerFactory.getLogger("com.example.Library").info("by SLF4J");
                }
            }
            """;

    @TempDir
    static Path shared;

    @TempDir
    Path directory;

    private record Ended(int exit, String out, String errors) {}

    @BeforeAll
    static void buildJar() throws IOException {
        Path jar = Files.createDirectory(shared.resolve("jar"));
        Path classes = jar.resolve("classes");
        String library =
                Files.writeString(shared.resolve("Upper.java"), LIBRARY).toString();
        String driver = Files.writeString(shared.resolve("Driver.java"), DRIVER).toString();
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                CLASS_PATH,
                                "-d",
                                classes.toString(),
                                library,
                                driver,
                                Files.writeString(shared.resolve("OwnTool.java"), TOOL)
                                        .toString()));
        Path upper = classes.resolve("Upper.class");
        ReproducibleJar.write(
                "Upper.class",
                Files.readAllBytes(upper),
                Files.createDirectory(jar.resolve("lib")).resolve("upper.jar"));
        Files.delete(upper);
        // Any use of this other Hadoop fails.
        for (String name : List.of(
                "org/apache/hadoop/io/Text.class",
                "org/apache/hadoop/conf/Configuration.class",
                "mapred-default.xml")) {
            Files.createDirectories(jar.resolve(name).getParent());
            Files.writeString(jar.resolve(name), "of 2014");
        }
        Files.writeString(
                Files.createDirectories(jar.resolve("META-INF/services"))
                        .resolve("org.apache.hadoop.io.compress.CompressionCodec"),
                "org.apache.hadoop.io.compress.GoneCodec\n");
        ReproducibleJar.write(ReproducibleJar.filesOf(jar), shared.resolve("job.jar"));
        Files.writeString(shared.resolve("in"), "word\n");
        Files.writeString(Files.createDirectory(shared.resolve("conf")).resolve("mapred-site.xml"), """
                <configuration><property>
                  <name>mapreduce.framework.name</name><value>yarn</value><final>true</final>
                </property></configuration>
                """);
    }

    @Test
    void aChainRunsWithTheSubmittersClassesAndTheCommandWaitsForItsThreads() throws Exception {
        List<String> options = List.of("-D", "fs.s3a.secret.key=x", "-D", "mapreduce.rondo.shared-classes=true");
        Ended ended = driver(options, input(), "first", "second");

        assertEquals("2 jobs\n", ended.out(), ended.errors());
        assertEquals(0, ended.exit());
        assertEquals("WORDXx\n", Files.readString(directory.resolve("second/part-m-00000")));
        assertEquals(
                List.of(
                        "Notice: The job's tasks run one at a time, as on Hadoop's local runner, since mapreduce.rondo.shared-classes is set."),
                ended.errors()
                        .lines()
                        .filter(line -> line.startsWith("Notice:"))
                        .toList());
    }

    @Test
    void aJobWithAReducerGetsNoNoticeAboutRondosOwnState() throws Exception {
        Ended ended = driver(List.of("-D", "identity=true"), input(), "out");

        assertEquals(0, ended.exit(), ended.errors());
        assertEquals("0\tword\n", Files.readString(directory.resolve("out/part-r-00000")));
        assertFalse(ended.errors().contains("Notice:"), ended.errors());
    }

    @Test
    void aFailureIsReportedAndTheExitCodeIsThePrograms() throws Exception {
        Ended ended = driver(List.of("--quiet", "-D", "fail=true"), input(), "out");

        assertEquals(7, ended.exit(), ended.errors());
        assertTrue(ended.out().contains("no word"), ended.out());
        assertTrue(ended.errors().contains(ended.out()), ended.errors());
        assertEquals(2, ended.errors().split("IllegalStateException: no word", -1).length, ended.errors());
        assertFalse(Files.exists(directory.resolve("out")));
    }

    @Test
    void aProgramThatIsWrittenForAClusterOfHadoopRunsAndLogsAsThere() throws Exception {
        Settings settings = Settings.of(Map.of("rondo.task-heap", "128m"));
        try (ProcessCluster cluster = ProcessCluster.start(
                        new MiniClusterSettings(directory.resolve("cluster"), false, 1, 1, 1, settings));
                RemoteStore remote = RemoteStore.open(PeerRole.CLIENT, cluster.addresses(), settings);
                Closer closer = new Closer()) {
            new WebService(
                    new Address("127.0.0.1", 0), Settings.of(Map.of("rondo.cluster", cluster.addresses())), closer);
            JobClient jobs = JobClient.connect(remote.addresses(), remote.rpc());
            Conditions.until("the pages are announced", () -> jobs.page("").isPresent());
            Path lines = Files.writeString(directory.resolve("lines"), "a\nb\n");
            assertEquals(
                    0, FsCommand.execute("--cluster", cluster.addresses(), "-put", lines.toString(), "hdfs:///in"));

            Ended ended = submit(
                    "-XX:+UseSerialGC",
                    List.of(
                            "--cluster",
                            cluster.addresses(),
                            "-D",
                            "mapreduce.map.java.opts=-Xmx200m -XX:+UseConcMarkSweepGC -Duser.timezone=Asia/Tokyo",
                            shared.resolve("job.jar").toString(),
                            "org.apache.hadoop.fs.OwnTool"));

            assertEquals(0, ended.exit(), ended.errors());
            assertEquals(
                    "a 4 Asia/Tokyo\nb 4 Asia/Tokyo\n",
                    new String(remote.store().readAll("/out/part-m-00000"), StandardCharsets.UTF_8),
                    ended.errors());
            JobStatus job = jobs.list(1).get(0);
            assertEquals(2, job.counters().get("rondo.map-input-records"));
            for (String line : List.of(
                    "mapreduce.Job: The url to track the job: http://127.0.0.1:\\d+/jobs/" + job.job(),
                    "fs.OwnTool: the result",
                    "example.Library: by SLF4J")) {
                assertTrue(
                        ended.errors().lines().anyMatch(one -> one.matches("[\\d-]+ [\\d:]+,\\d+ INFO " + line)),
                        line + " in " + ended.errors());
            }
        } finally {
            FileSystem.closeAll();
        }
    }

    @Test
    void aClusterGetsTheJarButNoSecretAndItsStoreHasThePathsWithoutAScheme() throws Exception {
        try (MiniCluster cluster =
                MiniCluster.start(MiniClusterSettings.small(), Networks.tcp("127.0.0.1", Secrets.ofUser()))) {
            String master = cluster.master().orElseThrow().toString();
            Ended ended = driver(
                    List.of("--cluster", master, "-D", "fs.s3a.secret.key=x", "-D", "copy=true"), input(), "/out");

            assertEquals(0, ended.exit(), ended.errors());
            assertTrue(ended.errors().contains("do not get fs.s3a.secret.key. "), ended.errors());
            assertTrue(ended.errors().contains("\tMap input records=1\n"), ended.errors());
            assertEquals(
                    "WORDnone\n", new String(cluster.store().readAll("/out/part-m-00000"), StandardCharsets.UTF_8));
            assertEquals(List.of(), cluster.store().list(StorePath.TEMPORARY_DIRECTORY));
        }
    }

    @Test
    void whatCannotWorkIsRefusedByName() throws Exception {
        Ended pipes = driver(List.of("-D", "mapreduce.pipes.executable=count"), input(), "out");
        Ended option = driver(List.of("--overwrite"), input(), "out");

        assertEquals(List.of(2, 2), List.of(pipes.exit(), option.exit()));
        assertTrue(pipes.errors().contains("Rondo does not support Hadoop Pipes"), pipes.errors());
        assertTrue(option.errors().startsWith("--overwrite is for Rondo's programs"), option.errors());
    }

    @Test
    void aWarningStopsAJobOnRequest() throws Exception {
        Ended warned = driver(List.of("--fail-on-warning"), input(), "out");

        assertEquals(2, warned.exit(), warned.errors());
        assertTrue(warned.errors().contains("without the option. The job names the framework yarn"), warned.errors());
        assertFalse(Files.exists(directory.resolve("out")));
    }

    @Test
    void aProgramOfRondoLoadsNothingOfMapReduce() throws Exception {
        Ended ended = submit("-verbose:class", List.of("--quiet", "examples", "wordcount", input(), "out"));

        assertEquals(0, ended.exit(), ended.errors());
        assertEquals(
                List.of(),
                ended.out()
                        .lines()
                        .filter(line -> line.matches(".* (io.rondo|org.apache.hadoop).mapred.*"))
                        .toList());
    }

    private static String input() {
        return shared.resolve("in").toUri().toString();
    }

    private Ended driver(List<String> options, String... arguments) throws Exception {
        List<String> words = new ArrayList<>(options);
        words.addAll(List.of(shared.resolve("job.jar").toString(), "Driver"));
        words.addAll(List.of(arguments));
        return submit("-XX:+UseSerialGC", words);
    }

    /** Checks that no temporary file stays. */
    private Ended submit(String flag, List<String> words) throws Exception {
        Path temporary = Files.createDirectories(directory.resolve("tmp"));
        List<String> command = ChildJvm.command(flag, "-Djava.io.tmpdir=" + temporary, SubmitCommand.class.getName());
        command.addAll(words);
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectOutput(directory.resolve("stdout").toFile())
                .redirectError(directory.resolve("stderr").toFile());
        builder.environment().put("HADOOP_CONF_DIR", shared.resolve("conf").toString());
        Process process = builder.start();
        try {
            assertTrue(process.waitFor(3, TimeUnit.MINUTES), "the command has not ended");
        } finally {
            process.destroyForcibly();
        }
        try (Stream<Path> left = Files.list(temporary)) {
            assertEquals(
                    List.of(),
                    left.filter(file -> file.getFileName().toString().startsWith("rondo-"))
                            .toList());
        }
        return new Ended(
                process.exitValue(),
                Files.readString(directory.resolve("stdout")),
                Files.readString(directory.resolve("stderr")));
    }
}
