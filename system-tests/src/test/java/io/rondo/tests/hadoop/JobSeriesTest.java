package io.rondo.tests.hadoop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.rondo.base.config.Settings;
import io.rondo.cli.SubmitCommand;
import io.rondo.client.engine.ReproducibleJar;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import io.rondo.tests.processes.ChildJvm;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One user's jobs with equal jars use one process of a worker, and meet nothing of each other there. */
@Tag("full")
@Tag("own-jvm")
class JobSeriesTest {
    /** Each argument after the directory is a job, and names what its task does besides telling what it finds. */
    private static final String DRIVER = """
            import java.io.*;
            import java.nio.file.Files;
            import org.apache.hadoop.fs.*;
            import org.apache.hadoop.io.*;
            import org.apache.hadoop.mapreduce.*;
            public class Series extends Mapper<Object, Object, Object, Text> {
                static int calls;
                protected void map(Object key, Object line, Context out) throws IOException, InterruptedException {
                    if (System.getProperty("spoilt") != null) throw new IllegalStateException("spoilt");
                    if (out.getConfiguration().get("deed").equals("spoil")) System.setProperty("spoilt", "");
                    out.write(null, new Text(ProcessHandle.current().pid() + " call " + ++calls
                            + ", fresh " + new File("left").createNewFile()
                            + ", cached " + Files.readString(java.nio.file.Path.of("side"))
                            + ", opened for " + FileSystem.getLocal(out.getConfiguration()).getConf().get("number")));
                }
                public static void main(String[] args) throws Exception {
                    for (int i = 1; i < args.length; i++) {
                        java.nio.file.Path side = Files.writeString(java.nio.file.Path.of(args[0], "side" + i), "" + i);
                        Job job = Job.getInstance();
                        job.getConfiguration().set("deed", args[i]);
                        job.getConfiguration().setInt("number", i);
                        job.setJarByClass(Series.class);
                        job.setMapperClass(Series.class);
                        job.setNumReduceTasks(0);
                        job.addCacheFile(new java.net.URI(side.toUri() + "#side"));
                        org.apache.hadoop.mapreduce.lib.input.FileInputFormat.addInputPath(job, new Path(side.toUri()));
                        org.apache.hadoop.mapreduce.lib.output.FileOutputFormat.setOutputPath(
                                job, new Path("file:" + args[0] + "/out" + i));
                        if (!job.waitForCompletion(false)) System.exit(1);
                    }
                }
            }
            """;

    @TempDir
    Path directory;

    @Test
    void aProcessServesJobAfterJobUntilOneLeavesATrace() throws Exception {
        String source =
                Files.writeString(directory.resolve("Series.java"), DRIVER).toString();
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source));
        ReproducibleJar.write(
                "Series.class", Files.readAllBytes(directory.resolve("Series.class")), directory.resolve("job.jar"));
        Settings settings = Settings.of(Map.of("rondo.task-heap", "128m"));
        try (ProcessCluster cluster =
                ProcessCluster.start(new MiniClusterSettings(directory.resolve("cluster"), false, 1, 1, 1, settings))) {
            List<String> first = processesOf(cluster, "first", "nothing", "nothing", "spoil", "nothing");
            List<String> second = processesOf(cluster, "second", "nothing");

            assertEquals(
                    1,
                    Set.copyOf(first.subList(0, 3)).size(),
                    Files.readString(directory.resolve("cluster/logs/worker-0.log")));
            assertNotEquals(first.get(2), first.get(3));
            assertEquals(first.get(3), second.get(0));
        }
    }

    /** Runs the program, and returns the process of each job's task. */
    private List<String> processesOf(ProcessCluster cluster, String run, String... deeds) throws Exception {
        Path files = Files.createDirectory(directory.resolve(run));
        List<String> command = ChildJvm.command(
                SubmitCommand.class.getName(),
                "--cluster=" + cluster.addresses(),
                directory.resolve("job.jar").toString(),
                "Series",
                files.toString());
        command.addAll(List.of(deeds));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), printed);
        List<String> processes = new ArrayList<>();
        for (int job = 1; job <= deeds.length; job++) {
            String[] found = Files.readString(files.resolve("out" + job + "/part-m-00000"))
                    .split(" ", 2);
            assertEquals("call 1, fresh true, cached " + job + ", opened for " + job + "\n", found[1]);
            processes.add(found[0]);
        }
        return processes;
    }
}
