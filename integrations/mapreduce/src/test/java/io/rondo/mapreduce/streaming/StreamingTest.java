package io.rondo.mapreduce.streaming;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rondo.base.config.Settings;
import io.rondo.mapreduce.SameAsHadoop;
import io.rondo.mapreduce.SameAsHadoop.Result;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import io.rondo.testing.Conditions;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.mapred.JobClient;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.RunningJob;
import org.apache.hadoop.streaming.StreamJob;
import org.apache.hadoop.util.ToolRunner;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Streaming's jobs give what they give on Hadoop's local runner. Bars separate the words of their command lines. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
class StreamingTest {
    private static final String SUM =
            "awk -F \"\t\" '$1 != k { if (NR > 1) print k FS n; k = $1; n = 0 } { n += $2 } END { if (NR) print k FS n }'";

    private static final String COUNT_WITH_AWK =
            "-mapper|awk '{ for (i = 1; i <= NF; i++) print $i \"\t1\" }'|-combiner|" + SUM + "|-reducer|" + SUM;

    @TempDir
    Path directory;

    private Path input;

    /** Names the cluster, if there is one. */
    private Map<String, String> engine = Map.of();

    @BeforeEach
    void writeInput() throws IOException {
        input = Files.createDirectory(directory.resolve("in"));
        Files.writeString(
                input.resolve("a"), "b.2.x the cat\r\n\na.10.y\tthe\tdog\n\u00ff\u00fe.1 bytes\n", ISO_8859_1);
        Files.writeString(input.resolve("b"), "a.9.z the end\nb.11 without a line feed", ISO_8859_1);
    }

    private void addMuchInput() throws IOException {
        Files.delete(input.resolve("a"));
        Files.writeString(input.resolve("b"), "a line of some thirty letters.\n".repeat(40_000));
    }

    private String[] words(String line, Object output) {
        List<String> words = new ArrayList<>(List.of(line.split("\\|")));
        words.addAll(List.of("-input", input.toUri().toString(), "-output", output.toString()));
        return words.toArray(String[]::new);
    }

    private Result same(String line) throws Exception {
        return SameAsHadoop.check(directory, (conf, output) -> {
            if (conf.get("mapreduce.framework.name").equals("rondo")) {
                engine.forEach(conf::set);
            }
            assertEquals(0, ToolRunner.run(conf, new StreamJob(), words(line, output)));
        });
    }

    private void assertFails(String line, Map<String, String> settings, String... parts) throws Exception {
        Path output = directory.resolve("failed");
        Configuration defaults = SameAsHadoop.conf("rondo", directory);
        JobConf conf = StreamJob.createJob(words(line, output));
        defaults.forEach(setting -> {
            if (List.of(defaults.getPropertySources(setting.getKey())).contains("programmatically")) {
                conf.set(setting.getKey(), setting.getValue());
            }
        });
        engine.forEach(conf::set);
        settings.forEach(conf::set);
        conf.setJar(StreamJob.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath());
        conf.set("rondo.max-attempts", "1");
        try (JobClient client = new JobClient(conf)) {
            RunningJob job = client.submitJob(conf);
            job.waitForCompletion();
            assertFalse(job.isSuccessful());
            for (String part : parts) {
                assertTrue(job.getFailureInfo().contains(part), job.getFailureInfo());
            }
        }
        assertFalse(Files.exists(output));
    }

    @Test
    void trAndAwkCountWordsWithACombiner() throws Exception {
        assertTrue(same("-mapper|tr -s ' \t' '\\n'|-reducer|uniq -c|-numReduceTasks|7")
                .lines()
                .contains("      3 the\t"));
        assertTrue(same(COUNT_WITH_AWK).lines().contains("the\t3"));
    }

    @Test
    void aPythonScriptFindsItsFilesAndVariablesAndCounts() throws Exception {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(place -> Files.isExecutable(Path.of(place, "python3"))),
                "python3 is not on the PATH");
        Path script = Files.writeString(directory.resolve("count-words.py"), """
                #!/usr/bin/env python3
                import os, sys
                tag = open("renamed").read() + open("packed/inner").read() + os.environ["GIVEN"] + os.environ["my_key"]
                file = os.path.basename(os.environ["map_input_file"])
                for line in sys.stdin.buffer:
                    print("reporter:counter:mine,lines,1\\nreporter:status:busy\\nreporter:counter:bad", file=sys.stderr)
                    print("LongValueSum:%s-%s\\t%d" % (tag, file, len(line.split())))
                """);
        Path side = Files.writeString(directory.resolve("side"), "s");
        Path archive = directory.resolve("packed.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            zip.putNextEntry(new ZipEntry("inner"));
            zip.write('i');
        }
        Result result = same("-D|my.key=k|-files|" + script + "," + side + "#renamed|-archives|" + archive
                + "#packed|-cmdenv|GIVEN=g=1|-mapper|count-words.py|-reducer|aggregate");
        assertEquals(List.of("sig=1k-a\t8", "sig=1k-b\t8"), result.lines());
        assertEquals(6, result.counters().get(0).findCounter("mine", "lines").getValue());
    }

    @Test
    void separatorsAndKeyFieldsDecidePartitionsAndOrder() throws Exception {
        String line = "-D|stream.map.output.field.separator=.|-D|stream.num.map.output.key.fields=2"
                + "|-D|stream.reduce.input.field.separator=::|-D|stream.reduce.output.field.separator=::"
                + "|-D|mapreduce.output.textoutputformat.separator=;|-D|mapreduce.map.output.key.field.separator=."
                + "|-D|mapreduce.partition.keypartitioner.options=-k1,1"
                + "|-D|mapreduce.partition.keycomparator.options=-k1,1 -k2,2nr"
                + "|-D|mapreduce.job.output.key.comparator.class=org.apache.hadoop.mapred.lib.KeyFieldBasedComparator"
                + "|-partitioner|org.apache.hadoop.mapred.lib.KeyFieldBasedPartitioner"
                + "|-numReduceTasks|2|-mapper|grep -a .|-reducer|cat";
        List<String> lines = same(line).lines();
        assertEquals(lines.indexOf("a.10;y\tthe\tdog") + 1, lines.indexOf("a.9;z the end"));
    }

    @Test
    void otherFormatsReachTheCommand() throws Exception {
        same("-inputformat|KeyValueTextInputFormat|-mapper|tr e '\\r'|-reducer|NONE");
        same("-io|typedbytes|-mapper|cat|-reducer|cat|-outputformat|org.apache.hadoop.mapred.SequenceFileOutputFormat");
    }

    @Test
    void settingsMayAllowAnExitCodeAndUnreadInput() throws Exception {
        addMuchInput();
        same("-D|stream.non.zero.exit.is.failure=false|-mapper|grep missing|-reducer|NONE");
        // On Hadoop this depends on which of its threads is first.
        Result result = SameAsHadoop.run("rondo", directory, (conf, output) -> {
            engine.forEach(conf::set);
            String line = "-D|stream.minRecWrittenToEnableSkip_=1|-mapper|head -1|-reducer|NONE";
            assertEquals(0, ToolRunner.run(conf, new StreamJob(), words(line, output)));
        });
        assertEquals(1, result.lines().size());
    }

    @Test
    void aCommandMayLeaveAsMuchUnreadAsOnHadoop() throws Exception {
        Files.delete(input.resolve("a"));
        Files.writeString(input.resolve("b"), "1234567\n".repeat(12_000));
        for (String line : List.of("-mapper|cat|-reducer|head -n 3", "-mapper|head -n 3|-reducer|NONE")) {
            assertEquals(3, same(line).lines().size());
        }
    }

    @Test
    void aSettingLetsAReducerStopAnywhere() throws Exception {
        addMuchInput();
        String line = "-D|stream.minRecWrittenToEnableSkip_=1|-mapper|cat|-reducer|head -1";
        Result result = SameAsHadoop.run(
                "rondo",
                directory,
                (conf, output) -> assertEquals(0, ToolRunner.run(conf, new StreamJob(), words(line, output))));
        assertEquals(1, result.lines().size());
    }

    @Test
    void aCommandThatCannotStartGetsAdvice() throws Exception {
        assertFails(
                "-mapper|cat",
                Map.of("my.long", "x".repeat(200_000)),
                "variable is my_long",
                "-D stream.jobconf.truncate.limit=");
        Path script = Files.writeString(directory.resolve("windows.sh"), "#!/bin/sh\r\ncat\r\n");
        assertFails(
                "-mapper|windows.sh",
                Map.of("tmpfiles", script.toUri().toString()),
                "first line of windows.sh ends with CRLF");
    }

    @Test
    void aCommandThatFailsOrStopsReadingFailsItsTask() throws Exception {
        addMuchInput();
        assertFails("-mapper|head -1", Map.of(), "`head -1` stopped reading");
        assertFails("-mapper|no-such-program", Map.of(), "no-such-program", "-files");
        assertFails("-mapper|cat|-reducer|sh -c 'echo last words >&2; exit 3'", Map.of(), "code 3", "last words");
    }

    @Test
    void aCommandThatHangsIsKilledWithItsChildren() throws Exception {
        addMuchInput();
        Path child = directory.resolve("child");
        assertFails(
                "-mapper|sh -c 'sleep 600 & echo $! >" + child + "; echo stuck >&2; wait'",
                Map.of("mapreduce.task.timeout", "3000"),
                "hangs",
                "    stuck");
        long id = Long.parseLong(Files.readString(child).trim());
        Conditions.until(
                "the child has ended",
                () -> ProcessHandle.of(id)
                        .flatMap(process -> process.info().command())
                        .isEmpty());
    }

    @Test
    void aClusterOfProcessesDoesTheSame() throws Exception {
        Settings settings = Settings.of(Map.of("rondo.task-heap", "256m"));
        try (ProcessCluster cluster =
                ProcessCluster.start(new MiniClusterSettings(directory.resolve("cluster"), false, 1, 1, 1, settings))) {
            engine = Map.of("rondo.cluster", cluster.addresses());
            trAndAwkCountWordsWithACombiner();
            aPythonScriptFindsItsFilesAndVariablesAndCounts();
        }
    }

    @Test
    void aCommandIsCutIntoWordsAsInHadoop() {
        assertEquals(List.of("a", "b \"c", "d", "e'", "open end"), CommandRun.words(" a'b \"c'd  '' \"e'\" 'open end"));
    }
}
