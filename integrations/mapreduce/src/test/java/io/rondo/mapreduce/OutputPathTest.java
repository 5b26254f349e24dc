package io.rondo.mapreduce;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.mapred.JobClient;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.Job;
import org.apache.hadoop.mapreduce.Mapper;
import org.apache.hadoop.mapreduce.lib.input.FileInputFormat;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;
import org.example.OutputPathJobs;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A task's {@code getOutputPath} is the real directory, which still appears whole or never. */
@Tag("slow")
class OutputPathTest {
    @TempDir
    Path directory;

    private org.apache.hadoop.fs.Path input;

    @BeforeEach
    void writeInput() throws IOException {
        input = new org.apache.hadoop.fs.Path(
                Files.writeString(directory.resolve("in"), "a\nb\n").toUri());
    }

    private SameAsHadoop.Setup mapping(Class<? extends Mapper<?, ?, ?, ?>> mapper) {
        return (job, output) -> {
            FileInputFormat.addInputPath(job, input);
            FileOutputFormat.setOutputPath(job, output);
            job.setMapperClass(mapper);
            job.setNumReduceTasks(0);
            job.setOutputKeyClass(Text.class);
            job.setOutputValueClass(Text.class);
        };
    }

    private static List<String> outputsBeside(Path output) throws IOException {
        try (Stream<Path> files = Files.list(output.getParent())) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.contains("out"))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void namesAndPathsThatTasksDeriveAreThoseOnHadoop() throws Exception {
        SameAsHadoop.Result result = SameAsHadoop.job(directory, mapping(OutputPathJobs.Deriving.class));

        assertTrue(result.lines().contains("a\tout"), result.lines()::toString);
        assertEquals(List.of("out", "out_rejected"), outputsBeside(result.output()));
        assertEquals("rejected", Files.readString(result.output().resolveSibling("out_rejected/b")));
    }

    @Test
    @Tag("full")
    void aFailedJobLeavesNothingThatItsTasksWroteIntoTheOutput() throws Exception {
        Job job = Job.getInstance(SameAsHadoop.conf("rondo", directory));
        Path output = directory.resolve("out");
        mapping(OutputPathJobs.Deriving.class).accept(job, new org.apache.hadoop.fs.Path(output.toUri()));
        job.getConfiguration().setBoolean("fail", true);

        assertFalse(job.waitForCompletion(false));
        String report = job.getStatus().getFailureInfo();
        assertTrue(report.contains("at org.example.OutputPathJobs$Deriving.map"), report);
        assertEquals(List.of("out_rejected"), outputsBeside(output));
    }

    @Test
    @Tag("full")
    void soTheyAreWithTheOldApi() throws Exception {
        SameAsHadoop.Result result = SameAsHadoop.check(directory, (conf, output) -> {
            JobConf job = new JobConf(conf);
            org.apache.hadoop.mapred.FileInputFormat.addInputPath(job, input);
            org.apache.hadoop.mapred.FileOutputFormat.setOutputPath(job, output);
            job.setMapperClass(OutputPathJobs.OfOldApi.class);
            job.setNumReduceTasks(0);
            JobClient.runJob(job);
        });

        assertEquals(List.of("a\tout", "b\tout", "task", "task"), result.lines());
    }

    @Test
    @Tag("full")
    void tasksThatWriteWithJavasOwnFilesWorkInPlace() throws Exception {
        SameAsHadoop.Result result = SameAsHadoop.job(directory, mapping(OutputPathJobs.WithJavaFiles.class));

        assertEquals(List.of("out", "out"), result.lines());
    }
}
