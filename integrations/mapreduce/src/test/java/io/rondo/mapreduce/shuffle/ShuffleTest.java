package io.rondo.mapreduce.shuffle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.mapreduce.SameAsHadoop;
import io.rondo.mapreduce.SameAsHadoop.Result;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.examples.WordCount;
import org.apache.hadoop.io.IntWritable;
import org.apache.hadoop.io.LongWritable;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.io.WritableComparable;
import org.apache.hadoop.io.WritableComparator;
import org.apache.hadoop.io.serializer.JavaSerialization;
import org.apache.hadoop.io.serializer.JavaSerializationComparator;
import org.apache.hadoop.io.serializer.WritableSerialization;
import org.apache.hadoop.mapred.JobClient;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.MapReduceBase;
import org.apache.hadoop.mapred.OutputCollector;
import org.apache.hadoop.mapred.Reporter;
import org.apache.hadoop.mapred.lib.LongSumReducer;
import org.apache.hadoop.mapred.lib.MultithreadedMapRunner;
import org.apache.hadoop.mapred.lib.TokenCountMapper;
import org.apache.hadoop.mapreduce.InputSplit;
import org.apache.hadoop.mapreduce.Job;
import org.apache.hadoop.mapreduce.JobContext;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.Mapper;
import org.apache.hadoop.mapreduce.MarkableIterator;
import org.apache.hadoop.mapreduce.Partitioner;
import org.apache.hadoop.mapreduce.Reducer;
import org.apache.hadoop.mapreduce.TaskCounter;
import org.apache.hadoop.mapreduce.lib.input.FileInputFormat;
import org.apache.hadoop.mapreduce.lib.input.TextInputFormat;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;
import org.apache.hadoop.mapreduce.lib.output.NullOutputFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Between mapper and reducer, a job gets what Hadoop gives it: the same records in the same order, and counters. */
@Tag("full")
@SuppressWarnings("SameNameButDifferent") // a mapper and a reducer each have a Context
class ShuffleTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());

    @TempDir
    Path directory;

    private final Random random = new Random(SEED);

    /** Hadoop spills the first file three times or more, and so combines twice; the second one twice at most. */
    @Test
    void aCombinerRunsAsOftenAsInHadoop() throws Exception {
        words("a", 11_000, 10);
        words("b", 5_000, 10);
        Result result = same(
                job -> {
                    job.getConfiguration().setInt(MRJobConfig.IO_SORT_MB, 1);
                    job.setCombinerClass(WordCount.IntSumReducer.class);
                    job.setNumReduceTasks(3);
                },
                TaskCounter.MAP_OUTPUT_BYTES,
                TaskCounter.REDUCE_INPUT_RECORDS);
        assertTrue(
                counter(result, TaskCounter.COMBINE_INPUT_RECORDS) > counter(result, TaskCounter.MAP_OUTPUT_RECORDS));
    }

    /** The tables need 8 MB for these words. Where they have less, a word is combined in each of several parts. */
    @Test
    void theCombinersTablesFollowTheMemoryOfTheJobsFirstMap() throws Exception {
        String words = IntStream.range(0, 100_000).mapToObj(Integer::toString).collect(Collectors.joining(" "));
        Files.write(input().resolve("a"), List.of(words + " 0"));
        assertEquals(100_000, recordsLeftByCombiner(350 << 20));
        assertEquals(100_001, recordsLeftByCombiner(16 << 20));
    }

    private long recordsLeftByCombiner(long share) throws Exception {
        Result result = SameAsHadoop.run("rondo", directory, driver(job -> {
            job.getConfiguration().setInt(MRJobConfig.IO_SORT_MB, 100);
            job.getConfiguration().setInt(MRJobConfig.MAP_COMBINE_MIN_SPILLS, 100);
            job.getConfiguration().setLong(AfterAnotherMap.SHARE, share);
            job.setInputFormatClass(AfterAnotherMap.class);
            job.setCombinerClass(WordCount.IntSumReducer.class);
            job.setOutputFormatClass(NullOutputFormat.class);
        }));
        return counter(result, TaskCounter.REDUCE_INPUT_RECORDS);
    }

    /** Stands for an earlier map on a worker with another share of memory. */
    static final class AfterAnotherMap extends TextInputFormat {
        static final String SHARE = "test.share";

        @Override
        public List<InputSplit> getSplits(JobContext job) throws IOException {
            Configuration conf = job.getConfiguration();
            org.apache.hadoop.fs.Path chosen = new org.apache.hadoop.fs.Path(
                    conf.get(MRJobConfig.MAPREDUCE_JOB_DIR), "memory-share/" + conf.get(SHARE));
            chosen.getFileSystem(conf).mkdirs(chosen);
            return super.getSplits(job);
        }
    }

    @Test
    void theShuffleIsCounted() throws Exception {
        words("a", 100, 10);
        words("b", 100, 10);
        Result result = same(job -> job.setNumReduceTasks(3), TaskCounter.SHUFFLED_MAPS);
        long sent = counter(result, TaskCounter.MAP_OUTPUT_MATERIALIZED_BYTES);
        assertTrue(sent > 0);
        assertEquals(sent, counter(result, TaskCounter.REDUCE_SHUFFLE_BYTES));
    }

    @Test
    void aCombinerGetsItsOwnGroupsInOrderAndMayReadThemTwice() throws Exception {
        words("a", 300, 10);
        sameWithAllCounters(job -> {
            job.setSortComparatorClass(Descending.class);
            job.setCombinerKeyGroupingComparatorClass(ByFirstLetter.class);
            job.setCombinerClass(Numbering.class);
            job.setPartitionerClass(FirstOrThird.class);
            job.setNumReduceTasks(4);
        });
    }

    @Test
    void aReducerGetsTheGroupsOfTheGroupingComparator() throws Exception {
        words("a", 300, 10);
        words("b", 300, 10);
        sameWithAllCounters(job -> {
            job.setSortComparatorClass(Descending.class);
            job.setGroupingComparatorClass(ByFirstLetter.class);
            job.setReducerClass(Numbering.class);
        });
    }

    @Test
    void aComparatorThatFindsNoKeysEqualKeepsThemApartForTheCombiner() throws Exception {
        words("a", 50, 10);
        sameWithAllCounters(job -> {
            job.setCombinerKeyGroupingComparatorClass(NeverEqual.class);
            job.setCombinerClass(WordCount.IntSumReducer.class);
        });
    }

    @Test
    void objectsOfJavasSerializationAreSortedAndCombined() throws Exception {
        words("a", 100, 10);
        sameWithAllCounters(job -> {
            job.getConfiguration()
                    .setStrings(
                            "io.serializations",
                            JavaSerialization.class.getName(),
                            WritableSerialization.class.getName());
            job.setMapperClass(PlainWords.class);
            job.setCombinerClass(PlainSum.class);
            job.setReducerClass(PlainSum.class);
            job.setOutputKeyClass(String.class);
            job.setOutputValueClass(Long.class);
            job.setSortComparatorClass(JavaSerializationComparator.class);
            job.setNumReduceTasks(2);
        });
    }

    @Test
    void recordsMayBeLargerThanAnyBuffer() throws Exception {
        String huge = "x".repeat(6 << 20);
        Files.writeString(input().resolve("a"), "b " + huge + " a " + huge + "y " + huge + " b\n");
        same(job -> job.setCombinerClass(WordCount.IntSumReducer.class));
    }

    @Test
    void aJobWithoutSplitsHasAFileForEachReducer() throws Exception {
        input();
        assertEquals(
                2,
                sameWithAllCounters(job -> job.setNumReduceTasks(2)).records().size());
        assertEquals(
                0,
                sameWithAllCounters(job -> job.setNumReduceTasks(0)).records().size());
    }

    @Test
    void threadsOfTheOldApiMayCollectAtOnce() throws Exception {
        words("a", 2_000, 10);
        SameAsHadoop.check(directory, (conf, output) -> {
            JobConf job = new JobConf(conf);
            job.setMapRunnerClass(MultithreadedMapRunner.class);
            job.setMapperClass(TokenCountMapper.class);
            job.setCombinerClass(Doubling.class);
            job.setReducerClass(LongSumReducer.class);
            job.setOutputKeyClass(Text.class);
            job.setOutputValueClass(LongWritable.class);
            job.setNumReduceTasks(2);
            org.apache.hadoop.mapred.FileInputFormat.setInputPaths(job, input().toString());
            org.apache.hadoop.mapred.FileOutputFormat.setOutputPath(job, output);
            JobClient.runJob(job);
        });
    }

    /** Hadoop would merge such a combiner's output as if it were sorted. */
    @Test
    void keysThatACombinerChangesAreSortedAgain() throws Exception {
        Files.writeString(input().resolve("a"), "az by cx by dz\n");
        Result result = SameAsHadoop.run("rondo", directory, driver(job -> job.setCombinerClass(LastLetter.class)));
        assertEquals(List.of("x\t1", "y\t2", "z\t2"), result.lines());
    }

    @Test
    void anIllegalPartitionFailsTheJob() throws Exception {
        Files.writeString(input().resolve("a"), "b\n");
        Configuration conf = SameAsHadoop.conf("rondo", directory);
        conf.setInt(MRJobConfig.MAP_MAX_ATTEMPTS, 1);
        Job job = wordCount(
                conf, new org.apache.hadoop.fs.Path(directory.resolve("out").toUri()));
        job.setPartitionerClass(FirstOrThird.class);
        job.setNumReduceTasks(2);
        assertFalse(job.waitForCompletion(false));
        String failure = job.getStatus().getFailureInfo();
        assertTrue(failure.contains("Illegal partition for b (2)"), failure);
    }

    @Test
    void aCombinerStillHasItsLastKeyInCleanup() throws Exception {
        Files.writeString(input().resolve("a"), "a b b c c\n");
        sameWithAllCounters(job -> job.setCombinerClass(WritesLastKey.class));
    }

    @Test
    void aComparatorMayLoadACachedFileWhenItFirstCompares() throws Exception {
        Files.writeString(input().resolve("a"), "a c b\n");
        Path sign = Files.writeString(directory.resolve("sign"), "-1");
        Result result = SameAsHadoop.run("rondo", directory, driver(job -> {
            job.addCacheFile(URI.create(sign.toUri() + "#test-sign"));
            job.setSortComparatorClass(ByCachedSign.class);
        }));
        assertEquals(List.of("c\t1", "b\t1", "a\t1"), result.lines());
    }

    private interface Choices {
        void apply(Job job) throws Exception;
    }

    private Result sameWithAllCounters(Choices choices) throws Exception {
        return same(
                choices,
                TaskCounter.MAP_OUTPUT_BYTES,
                TaskCounter.COMBINE_INPUT_RECORDS,
                TaskCounter.COMBINE_OUTPUT_RECORDS,
                TaskCounter.REDUCE_INPUT_RECORDS,
                TaskCounter.REDUCE_OUTPUT_RECORDS);
    }

    private Result same(Choices choices, TaskCounter... counters) throws Exception {
        Result expected = SameAsHadoop.run("local", directory, driver(choices));
        Result actual = SameAsHadoop.run("rondo", directory, driver(choices));
        assertEquals(expected.records(), actual.records(), "-Drondo.seed=" + SEED);
        Stream.concat(Stream.of(TaskCounter.MAP_OUTPUT_RECORDS, TaskCounter.REDUCE_INPUT_GROUPS), Stream.of(counters))
                .forEach(name ->
                        assertEquals(counter(expected, name), counter(actual, name), name + ", -Drondo.seed=" + SEED));
        return actual;
    }

    private static long counter(Result result, TaskCounter name) {
        return result.counters().get(0).findCounter(name).getValue();
    }

    private SameAsHadoop.Driver driver(Choices choices) {
        return (conf, output) -> {
            Job job = wordCount(conf, output);
            choices.apply(job);
            assertTrue(job.waitForCompletion(false), job.getStatus().getFailureInfo());
        };
    }

    private Job wordCount(Configuration conf, org.apache.hadoop.fs.Path output) throws IOException {
        Job job = Job.getInstance(conf);
        job.setMapperClass(WordCount.TokenizerMapper.class);
        job.setReducerClass(WordCount.IntSumReducer.class);
        job.setOutputKeyClass(Text.class);
        job.setOutputValueClass(IntWritable.class);
        FileInputFormat.setInputPaths(job, input().toString());
        FileOutputFormat.setOutputPath(job, output);
        return job;
    }

    private Path input() throws IOException {
        return Files.createDirectories(directory.resolve("in"));
    }

    private void words(String file, int lines, int perLine) throws IOException {
        List<String> text = new ArrayList<>();
        for (int line = 0; line < lines; line++) {
            StringBuilder words = new StringBuilder();
            for (int word = 0; word < perLine; word++) {
                words.append(Integer.toString(random.nextInt(1 + random.nextInt(2_000)), 36))
                        .append(' ');
            }
            text.add(words.toString());
        }
        Files.write(input().resolve(file), text);
    }

    static final class Descending extends Text.Comparator {
        @Override
        public int compare(byte[] a, int aOffset, int aLength, byte[] b, int bOffset, int bLength) {
            return super.compare(b, bOffset, bLength, a, aOffset, aLength);
        }
    }

    static final class ByCachedSign extends Text.Comparator {
        private int sign;

        @Override
        public int compare(byte[] a, int aOffset, int aLength, byte[] b, int bOffset, int bLength) {
            try {
                sign = sign == 0 ? Integer.parseInt(Files.readString(Path.of("test-sign"))) : sign;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return sign * Integer.signum(super.compare(a, aOffset, aLength, b, bOffset, bLength));
        }
    }

    static final class WritesLastKey extends Reducer<Text, IntWritable, Text, IntWritable> {
        @Override
        protected void reduce(Text key, Iterable<IntWritable> values, Context context) {}

        @Override
        protected void cleanup(Context context) throws IOException, InterruptedException {
            context.write(context.getCurrentKey(), context.getCurrentValue());
        }
    }

    static final class NeverEqual extends Text.Comparator {
        @Override
        public int compare(byte[] a, int aOffset, int aLength, byte[] b, int bOffset, int bLength) {
            return 1;
        }
    }

    static final class ByFirstLetter extends WritableComparator {
        ByFirstLetter() {
            super(Text.class, true);
        }

        @Override
        @SuppressWarnings("rawtypes") // as Hadoop declares it
        public int compare(WritableComparable a, WritableComparable b) {
            return Integer.compare(((Text) a).charAt(0), ((Text) b).charAt(0));
        }
    }

    static final class FirstOrThird extends Partitioner<Text, IntWritable> {
        @Override
        public int getPartition(Text key, IntWritable value, int partitions) {
            return key.charAt(0) < 'a' ? 0 : 2;
        }
    }

    /** Writes the last key of a group, with a number that depends on the group's place and on reading it twice. */
    static final class Numbering extends Reducer<Text, IntWritable, Text, IntWritable> {
        private int groups;

        @Override
        protected void reduce(Text key, Iterable<IntWritable> values, Context context)
                throws IOException, InterruptedException {
            MarkableIterator<IntWritable> all = new MarkableIterator<>(values.iterator());
            int sum = all.next().get();
            all.mark();
            while (all.hasNext()) {
                sum += all.next().get();
            }
            all.reset();
            while (all.hasNext()) {
                sum += 1_000 * all.next().get();
            }
            context.write(key, new IntWritable(100 * sum + groups++));
        }
    }

    static final class LastLetter extends Reducer<Text, IntWritable, Text, IntWritable> {
        @Override
        protected void reduce(Text key, Iterable<IntWritable> values, Context context)
                throws IOException, InterruptedException {
            for (IntWritable value : values) {
                key.set(key.toString().substring(1));
                context.write(key, value);
            }
        }
    }

    /** Gives another result unless it gets each record exactly once. */
    static final class Doubling extends MapReduceBase
            implements org.apache.hadoop.mapred.Reducer<Text, LongWritable, Text, LongWritable> {
        @Override
        public void reduce(
                Text key, Iterator<LongWritable> values, OutputCollector<Text, LongWritable> out, Reporter reporter)
                throws IOException {
            while (values.hasNext()) {
                out.collect(key, new LongWritable(2 * values.next().get()));
            }
        }
    }

    static final class PlainWords extends Mapper<LongWritable, Text, String, Long> {
        @Override
        protected void map(LongWritable offset, Text line, Context context) throws IOException, InterruptedException {
            for (String word : line.toString().split(" ", -1)) {
                context.write(word, offset.get());
            }
        }
    }

    static final class PlainSum extends Reducer<String, Long, String, Long> {
        @Override
        protected void reduce(String word, Iterable<Long> values, Context context)
                throws IOException, InterruptedException {
            long sum = 0;
            for (Long value : values) {
                sum += value;
            }
            context.write(word, sum);
        }
    }
}
