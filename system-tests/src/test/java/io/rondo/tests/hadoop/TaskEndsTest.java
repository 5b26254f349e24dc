package io.rondo.tests.hadoop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.Settings;
import io.rondo.base.rpc.PeerRole;
import io.rondo.cli.SubmitCommand;
import io.rondo.client.engine.ReproducibleJar;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import io.rondo.tests.processes.ChildJvm;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How Hadoop's tasks and programs end. */
@Tag("full")
class TaskEndsTest {
    /** Its mapper leaves a stream open and its thread interrupted, and emits only in {@code close}. With "late", it throws instead. Given several paths, it only leaves those open. */
    private static final String DRIVER = """
            import java.io.*;
            import org.apache.hadoop.fs.*;
            import org.apache.hadoop.mapred.*;
            public class Ends extends MapReduceBase implements Mapper<Object, Object, Object, String> {
                static final Path SIDE = new Path("rondo:/side");
                JobConf conf;
                OutputCollector<Object, String> out;
                public void configure(JobConf given) { conf = given; }
                public void map(Object key, Object line, OutputCollector<Object, String> to, Reporter reporter) throws IOException {
                    try (var calls = new FileWriter(conf.get("calls"), true)) { calls.write("call\\n"); }
                    if (line.toString().equals("late")) throw new java.util.concurrent.CancellationException();
                    SIDE.getFileSystem(conf).create(SIDE).writeUTF("left open");
                    out = to;
                    Thread.currentThread().interrupt();
                }
                public void close() throws IOException { if (out != null) out.collect(null, "from close"); }
                public static void main(String[] args) throws Exception {
                    JobConf job = new JobConf(Ends.class);
                    if (args.length > 1) {
                        for (String path : args) new Path(path).getFileSystem(job).create(new Path(path)).writeBytes(path);
                        return;
                    }
                    job.set("calls", args[0] + "/calls");
                    job.setMapperClass(Ends.class);
                    job.setNumMapTasks(1);
                    job.setNumReduceTasks(0);
                    job.setMaxMapAttempts(1);
                    FileInputFormat.addInputPath(job, new Path("file:" + args[0] + "/in"));
                    FileOutputFormat.setOutputPath(job, new Path("file:" + args[0] + "/out"));
                    JobClient.runJob(job);
                    System.out.println("side: " + SIDE.getFileSystem(job).open(SIDE).readUTF());
                }
            }
            """;

    /** A thread of its mapper collects a record, for a combiner, once the reducer runs. The reducer waits for that. */
    private static final String LATE_THREAD = """
            import java.io.*;
            import java.nio.file.*;
            import java.util.Iterator;
            import org.apache.hadoop.io.*;
            import org.apache.hadoop.mapred.*;
            public class Ends extends MapReduceBase
                    implements Mapper<LongWritable, Text, LongWritable, Text>, Reducer<LongWritable, Text, LongWritable, Text> {
                Path gates;
                public void configure(JobConf conf) { gates = Path.of(conf.get("gates")); }
                void await(String gate) { while (!Files.exists(gates.resolve(gate))) Thread.yield(); }
                public void map(LongWritable key, Text line, OutputCollector<LongWritable, Text> out, Reporter reporter) throws IOException {
                    out.collect(key, line);
                    new Thread(() -> {
                        await("reducing");
                        try {
                            out.collect(key, line);
                        } catch (IOException | RuntimeException swallowed) {
                        }
                        }, "batch-sender").start();
                }
                public void reduce(LongWritable key, Iterator<Text> lines, OutputCollector<LongWritable, Text> out, Reporter reporter) {
                    gates.resolve("reducing").toFile().mkdir();
                    while (!Thread.currentThread().isInterrupted()) Thread.yield();
                }
                public static void main(String[] args) throws Exception {
                    JobConf job = new JobConf(Ends.class);
                    job.set("gates", args[0]);
                    job.setMapperClass(Ends.class);
                    job.setCombinerClass(org.apache.hadoop.mapred.lib.IdentityReducer.class);
                    job.setReducerClass(Ends.class);
                    FileInputFormat.addInputPath(job, new org.apache.hadoop.fs.Path("file:" + args[0] + "/in"));
                    FileOutputFormat.setOutputPath(job, new org.apache.hadoop.fs.Path("file:" + args[0] + "/out"));
                    JobClient.runJob(job);
                }
            }
            """;

    @TempDir
    Path directory;

    private String run(String line, int exitCode) throws Exception {
        Files.writeString(directory.resolve("in"), line + "\n");
        String printed = submit(exitCode, jar(DRIVER), "Ends", directory.toString());
        assertEquals(List.of("call"), Files.readAllLines(directory.resolve("calls")));
        return printed;
    }

    private String jar(String text) throws Exception {
        Path source = Files.writeString(directory.resolve("Ends.java"), text);
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()));
        Path jar = directory.resolve("job.jar");
        ReproducibleJar.write("Ends.class", Files.readAllBytes(directory.resolve("Ends.class")), jar);
        return jar.toString();
    }

    private static String submit(int exitCode, String... arguments) throws Exception {
        List<String> command = ChildJvm.command(SubmitCommand.class.getName());
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(exitCode, process.waitFor(), printed);
        return printed;
    }

    @Test
    void aCarelessMapperLosesNeitherRecordsNorBytes() throws Exception {
        String printed = run("in time", 0);
        assertEquals("from close\n", Files.readString(directory.resolve("out/part-00000")));
        assertTrue(printed.contains("side: left open"), printed);
    }

    @Test
    void aCancellationOfTheJobsOwnCountsAndIsNamed() throws Exception {
        String printed = run("late", 1);
        assertTrue(printed.contains("CancellationException"), printed);
    }

    @Test
    void aRecordAfterTheEndOfItsTaskFailsTheJob() throws Exception {
        Files.writeString(directory.resolve("in"), "line\n");
        String printed = submit(1, jar(LATE_THREAD), "Ends", directory.toString());
        assertTrue(printed.contains("The thread batch-sender emitted a record after its task had ended"), printed);
    }

    @Test
    void theEndOfAProgramClosesItsStreams() throws Exception {
        Settings settings = Settings.of(Map.of());
        try (ProcessCluster cluster = ProcessCluster.start(
                        new MiniClusterSettings(directory.resolve("cluster"), false, 1, 1, 1, settings));
                RemoteStore remote = RemoteStore.open(PeerRole.CLIENT, cluster.addresses(), settings)) {
            submit(0, "--cluster=" + cluster.addresses(), jar(DRIVER), "Ends", "/plain", "hdfs:///alias");
            assertEquals("/plain", new String(remote.store().readAll("/plain"), StandardCharsets.UTF_8));
            assertEquals("hdfs:///alias", new String(remote.store().readAll("/alias"), StandardCharsets.UTF_8));
        }
    }
}
