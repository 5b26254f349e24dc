package io.rondo.mapreduce;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.io.LongWritable;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.io.compress.CompressionCodec;
import org.apache.hadoop.mapred.JobClient;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.MapReduceBase;
import org.apache.hadoop.mapred.OutputCollector;
import org.apache.hadoop.mapred.Reporter;
import org.apache.hadoop.mapreduce.Counters;
import org.apache.hadoop.mapreduce.Job;
import org.apache.hadoop.mapreduce.JobCounter;
import org.apache.hadoop.mapreduce.Mapper;
import org.apache.hadoop.mapreduce.Reducer;
import org.apache.hadoop.mapreduce.TaskCounter;
import org.apache.hadoop.mapreduce.counters.Limits;
import org.apache.hadoop.mapreduce.lib.chain.ChainMapper;
import org.apache.hadoop.mapreduce.lib.input.FileInputFormat;
import org.apache.hadoop.mapreduce.lib.input.FileInputFormatCounter;
import org.apache.hadoop.mapreduce.lib.input.KeyValueTextInputFormat;
import org.apache.hadoop.mapreduce.lib.input.MultipleInputs;
import org.apache.hadoop.mapreduce.lib.input.TextInputFormat;
import org.apache.hadoop.mapreduce.lib.map.InverseMapper;
import org.apache.hadoop.mapreduce.lib.map.MultithreadedMapper;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;
import org.apache.hadoop.mapreduce.lib.output.LazyOutputFormat;
import org.apache.hadoop.mapreduce.lib.output.MultipleOutputs;
import org.apache.hadoop.mapreduce.lib.output.SequenceFileOutputFormat;
import org.apache.hadoop.mapreduce.lib.output.TextOutputFormat;
import org.apache.hadoop.security.UserGroupInformation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What mappers and reducers find around them. */
@SuppressWarnings("SameNameButDifferent") // mappers and reducers each have a Context
@Tag("slow")
class TasksTest {
    private static final String GROUP = "grüppe.".repeat(18);

    @TempDir
    Path directory;

    private Path input;

    @BeforeEach
    void writeInput() throws IOException {
        input = Files.createDirectory(directory.resolve("in"));
        Files.writeString(input.resolve("a"), "one\tx\ntwo\ty\nthree\tx\n");
        Files.writeString(input.resolve("b"), "four\tz\none\tx\n");
    }

    private static org.apache.hadoop.fs.Path path(Path file) {
        return new org.apache.hadoop.fs.Path(file.toUri());
    }

    @SuppressWarnings("rawtypes")
    private void setUp(Job job, Class<? extends Mapper> mapper, int reducers, org.apache.hadoop.fs.Path output)
            throws IOException {
        FileInputFormat.addInputPath(job, path(input));
        FileOutputFormat.setOutputPath(job, output);
        job.setMapperClass(mapper);
        job.setNumReduceTasks(reducers);
        job.setOutputKeyClass(Text.class);
        job.setOutputValueClass(Text.class);
    }

    private Job onRondo(SameAsHadoop.Setup setup) throws Exception {
        Job job = Job.getInstance(SameAsHadoop.conf("rondo", directory));
        setup.accept(job, path(directory.resolve("out")));
        job.waitForCompletion(false);
        return job;
    }

    private static void assertFails(Job job, String... parts) throws Exception {
        assertFalse(job.isSuccessful());
        String report = job.getStatus().getFailureInfo();
        for (String part : parts) {
            assertTrue(report.contains(part), report);
        }
        assertFalse(report.contains("at io.rondo.mapreduce.task."), report);
    }

    static class Fields extends Mapper<LongWritable, Text, Text, Text> {
        @Override
        protected void map(LongWritable offset, Text line, Context context) throws IOException, InterruptedException {
            String[] fields = line.toString().split("\t", -1);
            context.write(new Text(fields[0]), new Text(fields[1]));
        }
    }

    static final class Counting extends Fields {
        @Override
        @SuppressWarnings("deprecation")
        protected void setup(Context context) throws IOException, InterruptedException {
            context.getCounter(GROUP, "näme.".repeat(12)).increment(2);
            context.getCounter("rondo", "zero");
            context.getCounter("a\\", "b|%7C\\.c").increment(-1);
            context.getCounter("shown", "plain").setDisplayName("For people");
            Configuration conf = context.getConfiguration();
            String id = conf.get("mapreduce.task.attempt.id");
            context.write(
                    new Text(id.substring(id.indexOf("_m_"))),
                    new Text(conf.get("mapreduce.task.partition") + " " + conf.get("mapreduce.task.ismap")));
        }
    }

    @Test
    @Tag("full")
    void countersKeepTheirNamesAndCountOnlyTheirOwnTask() throws Exception {
        Counters counters = SameAsHadoop.job(directory, (job, out) -> setUp(job, Counting.class, 2, out))
                .counters()
                .get(0);

        assertEquals("For people", counters.findCounter("shown", "plain").getDisplayName());
        assertEquals(33, counters.findCounter(FileInputFormatCounter.BYTES_READ).getValue());
        assertEquals(2, counters.findCounter(JobCounter.TOTAL_LAUNCHED_MAPS).getValue());
        assertEquals(7, counters.findCounter(TaskCounter.SPILLED_RECORDS).getValue());
    }

    static final class CountsCountries extends Fields {
        @Override
        protected void cleanup(Context context) {
            for (int i = 0; i < 900; i++) {
                context.getCounter("continent " + i % 60, "country " + i).increment(1);
            }
        }
    }

    @Test
    void aJobGetsTheCountersThatItAsksFor() throws Exception {
        Limits.init(new Configuration()); // as an earlier job of the process would
        Job job = onRondo((own, out) -> {
            setUp(own, CountsCountries.class, 1, out);
            own.getConfiguration().setInt("mapreduce.job.counters.max", 1_000);
            own.getConfiguration().setInt("mapreduce.job.counters.groups.max", 100);
        });
        assertTrue(job.isSuccessful(), job.getStatus().getFailureInfo());
        assertEquals(
                2, job.getCounters().findCounter("continent 59", "country 899").getValue());
    }

    static final class FailsTwice extends Fields {
        @Override
        protected void cleanup(Context context) throws IOException {
            context.getCounter("test", "attempts").increment(1);
            if (context.getTaskAttemptID().getId() < 2) {
                throw new IOException("not yet");
            }
        }
    }

    @Test
    @Tag("full")
    void aJobGetsTheAttemptsThatItAsksForAndCountsTheLastOnly() throws Exception {
        Job job = onRondo((own, out) -> {
            setUp(own, FailsTwice.class, 0, out);
            own.setMaxMapAttempts(3);
        });

        assertTrue(job.isSuccessful(), job.getStatus().getFailureInfo());
        assertEquals(2, job.getCounters().findCounter("test", "attempts").getValue());
    }

    @Test
    void aFailedMapShowsItsExceptionAndRecord() throws Exception {
        Files.writeString(input.resolve("b"), "four\tz\nbroken\n");

        assertFails(
                onRondo((job, out) -> setUp(job, Fields.class, 1, out)),
                "ArrayIndexOutOfBoundsException",
                "Fields.map(",
                "in/b, record at byte offset 7");
    }

    static final class RefusesTwo extends Reducer<Text, Text, Text, Text> {
        @Override
        protected void reduce(Text key, Iterable<Text> values, Context context) {
            if (key.toString().equals("two")) {
                throw new IllegalStateException("not this one");
            }
        }
    }

    @Test
    @Tag("full")
    void aFailedReduceShowsItsKey() throws Exception {
        Job job = onRondo((own, out) -> {
            setUp(own, Fields.class, 1, out);
            own.setReducerClass(RefusesTwo.class);
        });

        assertFails(job, "not this one", "the group of key two");
    }

    static final class Hangs extends Fields {
        @Override
        protected void map(LongWritable offset, Text line, Context context) throws InterruptedException {
            new CountDownLatch(1).await();
        }
    }

    @Test
    @Tag("full")
    void aTaskThatHangsFailsAfterHadoopsTimeout() throws Exception {
        Job job = onRondo((own, out) -> {
            setUp(own, Hangs.class, 0, out);
            own.getConfiguration().setInt("mapreduce.task.timeout", 3000);
            own.setMaxMapAttempts(1);
        });

        assertFails(job, "has done nothing for 3 s");
    }

    static final class ReadsCache extends Fields {
        @Override
        @SuppressWarnings("deprecation")
        protected void setup(Context context) throws IOException, InterruptedException {
            Text key = new Text("cache");
            Text name = new Text("key");
            for (Path file : List.of(
                    Path.of("test-link"),
                    Path.of("test-archive/inner/file"),
                    Path.of(context.getLocalCacheFiles()[0].toUri().getPath()),
                    Path.of(context.getLocalCacheArchives()[0].toUri().getPath(), "inner/file"))) {
                context.write(key, new Text(Files.readString(file)));
            }
            context.write(key, new Text("executable " + new File("test-link").canExecute()));
            context.write(key, new Text(context.getCredentials().getSecretKey(name)));
        }
    }

    private void withCache(Job job, org.apache.hadoop.fs.Path output) throws IOException {
        setUp(job, ReadsCache.class, 1, output);
        Path zip = directory.resolve("packed.zip");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
            out.putNextEntry(new ZipEntry("inner/file"));
            out.write("unpacked".getBytes(StandardCharsets.UTF_8));
        }
        job.addCacheFile(URI.create(
                Files.writeString(directory.resolve("side"), "cached").toUri() + "#test-link"));
        job.addCacheArchive(URI.create(zip.toUri() + "#test-archive"));
        job.getCredentials().addSecretKey(new Text("key"), "secret".getBytes(StandardCharsets.UTF_8));
    }

    private static final List<String> FOUND_IN_CACHE =
            List.of("cache\tcached", "cache\tunpacked", "cache\texecutable true", "cache\tsecret");

    /** The local runner gives tasks no credentials, so it cannot tell what to expect. */
    @Test
    void tasksFindTheCacheAndCredentialsAndLeaveNothing() throws Exception {
        Job job = onRondo(this::withCache);

        assertTrue(job.isSuccessful(), job.getStatus().getFailureInfo());
        assertTrue(Files.readAllLines(directory.resolve("out/part-r-00000")).containsAll(FOUND_IN_CACHE));
        assertFalse(Files.exists(Path.of("test-link"), LinkOption.NOFOLLOW_LINKS));
        assertEquals(0, UserGroupInformation.getCurrentUser().getCredentials().numberOfSecretKeys());
    }

    static final class HasStaticState extends Mapper<LongWritable, Text, Text, Text> {
        private static int tasks;

        @Override
        public void run(Context context) throws IOException, InterruptedException {
            Files.createFile(Path.of("only-mine"));
            String seen =
                    ++tasks + " " + System.getProperty("test.option") + " " + Files.readString(Path.of("test-link"));
            context.write(new Text("seen"), new Text(seen));
        }
    }

    @Test
    @Tag("full")
    void eachTaskGetsAJvmAndADirectoryOnRequest() throws Exception {
        Configuration conf = SameAsHadoop.conf("rondo", directory);
        conf.set("rondo.jvm-per-task", "true");
        conf.set("mapreduce.map.java.opts", "-Xmx200m -Dtest.option=\"a b\"");
        Job job = Job.getInstance(conf);
        withCache(job, path(directory.resolve("out")));
        job.setMapperClass(HasStaticState.class);

        assertTrue(job.waitForCompletion(false), job.getStatus().getFailureInfo());
        assertEquals(
                List.of("seen\t1 a b cached", "seen\t1 a b cached"),
                Files.readAllLines(directory.resolve("out/part-r-00000")));
    }

    static final class OpensRelativePath extends Mapper<LongWritable, Text, Text, Text> {
        @Override
        public void run(Context context) throws IOException, InterruptedException {
            org.apache.hadoop.fs.Path relative = new org.apache.hadoop.fs.Path("in/b");
            long length = relative.getFileSystem(context.getConfiguration())
                    .getFileStatus(relative)
                    .getLen();
            context.write(new Text("length"), new Text(Long.toString(length)));
        }
    }

    @Test
    @Tag("full")
    void relativePathsAreInTheJobsWorkingDirectory() throws Exception {
        Files.delete(input.resolve("a"));
        Configuration conf = SameAsHadoop.conf("rondo", directory);
        conf.set("rondo.jvm-per-task", "true");
        Job job = Job.getInstance(conf);
        job.setWorkingDirectory(path(directory));
        setUp(job, OpensRelativePath.class, 0, path(directory.resolve("out")));

        assertTrue(job.waitForCompletion(false), job.getStatus().getFailureInfo());
        assertEquals(List.of("length\t13"), Files.readAllLines(directory.resolve("out/part-m-00000")));
    }

    static final class ByValue extends Reducer<Text, Text, Text, Text> {
        private MultipleOutputs<Text, Text> outputs;

        @Override
        protected void setup(Context context) {
            outputs = new MultipleOutputs<>(context);
        }

        @Override
        protected void reduce(Text key, Iterable<Text> values, Context context)
                throws IOException, InterruptedException {
            for (Text value : values) {
                outputs.write(key, value, "by/" + value + "/part");
                outputs.write("all", key, value);
            }
        }

        @Override
        protected void cleanup(Context context) throws IOException, InterruptedException {
            outputs.close();
        }
    }

    @Test
    @Tag("full")
    void severalInputsAndOutputs() throws Exception {
        SameAsHadoop.job(directory, (job, out) -> {
            setUp(job, Mapper.class, 2, out);
            MultipleInputs.addInputPath(job, path(input.resolve("a")), TextInputFormat.class, Fields.class);
            MultipleInputs.addInputPath(
                    job, path(input.resolve("b")), KeyValueTextInputFormat.class, InverseMapper.class);
            job.setReducerClass(ByValue.class);
            LazyOutputFormat.setOutputFormatClass(job, TextOutputFormat.class);
            MultipleOutputs.addNamedOutput(job, "all", SequenceFileOutputFormat.class, Text.class, Text.class);
            MultipleOutputs.setCountersEnabled(job, true);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    @Tag("full")
    void mappersWithThreadsOfTheirOwn(int reducers) throws Exception {
        Files.write(
                input.resolve("c"),
                IntStream.range(0, 5000).mapToObj(i -> i % 70 + "\t" + i).toList());
        SameAsHadoop.job(directory, (job, out) -> {
            setUp(job, MultithreadedMapper.class, reducers, out);
            MultithreadedMapper.setMapperClass(job, Fields.class);
        });
        SameAsHadoop.job(directory, (job, out) -> {
            setUp(job, Mapper.class, reducers, out);
            Class<Text> text = Text.class;
            ChainMapper.addMapper(job, Fields.class, LongWritable.class, text, text, text, new Configuration(false));
            ChainMapper.addMapper(job, InverseMapper.class, text, text, text, text, new Configuration(false));
        });
    }

    /** Hadoop's ZStandardCodec needs its native library. */
    @ParameterizedTest
    @ValueSource(strings = {"Default", "Gzip", "BZip2", "Snappy", "Lz4"})
    @Tag("full")
    void compressedOutputsAreReadAgain(String name) throws Exception {
        Class<? extends CompressionCodec> codec =
                Class.forName("org.apache.hadoop.io.compress." + name + "Codec").asSubclass(CompressionCodec.class);
        input = SameAsHadoop.job(directory, (job, out) -> {
                    setUp(job, Fields.class, 2, out);
                    job.getConfiguration().setBoolean("mapreduce.map.output.compress", true);
                    job.getConfiguration().set("mapreduce.map.output.compress.codec", codec.getName());
                    FileOutputFormat.setCompressOutput(job, true);
                    FileOutputFormat.setOutputCompressorClass(job, codec);
                })
                .output();

        assertEquals(
                5,
                SameAsHadoop.job(directory, (job, out) -> setUp(job, Fields.class, 1, out))
                        .lines()
                        .size());
    }

    static final class OldApi extends MapReduceBase
            implements org.apache.hadoop.mapred.Mapper<LongWritable, Text, Text, Text>,
                    org.apache.hadoop.mapred.Reducer<Text, Text, Text, Text> {
        private String split;

        @Override
        public void configure(JobConf conf) {
            if (conf.getBoolean("test.refuse", false)) {
                throw new IllegalArgumentException("badly configured");
            }
            split = conf.get("map.input.file") + ":" + conf.get("map.input.start") + "+" + conf.get("map.input.length");
        }

        @Override
        public void map(LongWritable offset, Text line, OutputCollector<Text, Text> out, Reporter reporter)
                throws IOException {
            reporter.incrCounter("old", reporter.getInputSplit().toString().substring(0, 4), 1);
            out.collect(new Text(split), line);
        }

        @Override
        public void reduce(Text key, Iterator<Text> values, OutputCollector<Text, Text> out, Reporter reporter)
                throws IOException {
            out.collect(key, new Text(values.next().getLength() > 0 ? "skips the others" : ""));
        }
    }

    private JobConf oldJob(Configuration conf, org.apache.hadoop.fs.Path output) {
        JobConf job = new JobConf(conf);
        org.apache.hadoop.mapred.FileInputFormat.addInputPath(job, path(input));
        org.apache.hadoop.mapred.FileOutputFormat.setOutputPath(job, output);
        job.setMapperClass(OldApi.class);
        job.setReducerClass(OldApi.class);
        job.setOutputKeyClass(Text.class);
        job.setOutputValueClass(Text.class);
        return job;
    }

    @Test
    @Tag("full")
    void theOldApiFindsItsSplit() throws Exception {
        SameAsHadoop.check(directory, (conf, out) -> JobClient.runJob(oldJob(conf, out)));
    }

    @Test
    @Tag("full")
    void aFailureOfConfigureIsShownWithoutHadoopsWrappers() throws Exception {
        JobConf conf = oldJob(SameAsHadoop.conf("rondo", directory), path(directory.resolve("out")));
        conf.setBoolean("test.refuse", true);
        Job job = Job.getInstance(conf);
        job.waitForCompletion(false);

        assertFails(job, "badly configured");
        assertFalse(job.getStatus().getFailureInfo().contains("InvocationTargetException"));
    }
}
