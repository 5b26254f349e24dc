package io.rondo.tests.hadoop;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.conf.Configured;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.io.LongWritable;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.mapreduce.Job;
import org.apache.hadoop.mapreduce.JobContext;
import org.apache.hadoop.mapreduce.Mapper;
import org.apache.hadoop.mapreduce.OutputCommitter;
import org.apache.hadoop.mapreduce.TaskAttemptContext;
import org.apache.hadoop.mapreduce.lib.input.FileInputFormat;
import org.apache.hadoop.mapreduce.lib.output.FileOutputCommitter;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;
import org.apache.hadoop.mapreduce.lib.output.MultipleOutputs;
import org.apache.hadoop.mapreduce.lib.output.TextOutputFormat;
import org.apache.hadoop.mapreduce.lib.reduce.LongSumReducer;
import org.apache.hadoop.util.Tool;
import org.apache.hadoop.util.ToolRunner;

/** Counts the words of IN that the file CACHE does not hold into OUT, to which its maps also copy their lines. */
public final class SideFilesJob extends Configured implements Tool {
    static final String TEXT = "a b the\na c\n";
    static final String CACHE = "the";
    static final Map<String, String> OUTPUT =
            Map.of("_SUCCESS", "", "lines/copy-m-00000", TEXT, "part-r-00000", "a\t2\nb\t1\nc\t1\n");

    public static final class Words extends Mapper<LongWritable, Text, Text, LongWritable> {
        @Override
        public void run(Context context) throws IOException, InterruptedException {
            Path cached = new Path(context.getCacheFiles()[0]);
            String dropped;
            try (InputStream in =
                    cached.getFileSystem(context.getConfiguration()).open(cached)) {
                dropped = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
            MultipleOutputs<Text, LongWritable> sides = new MultipleOutputs<>(context);
            while (context.nextKeyValue()) {
                sides.write(context.getCurrentValue(), null, "lines/copy");
                for (String word : context.getCurrentValue().toString().split(" ", -1)) {
                    context.getCounter("test", "words").increment(1);
                    if (!word.equals(dropped)) {
                        context.write(new Text(word), new LongWritable(1));
                    }
                }
            }
            sides.close();
        }
    }

    /** Has a {@code commitJob} of its own, which a bucket cannot hide. */
    public static final class OwnCommitter extends TextOutputFormat<Text, LongWritable> {
        @Override
        public synchronized OutputCommitter getOutputCommitter(TaskAttemptContext task) throws IOException {
            return new FileOutputCommitter(getOutputPath(task), task) {
                @Override
                public void commitJob(JobContext job) throws IOException {
                    super.commitJob(job);
                }
            };
        }
    }

    static Job of(Configuration conf, String input, String cache, String output) throws IOException {
        Job job = Job.getInstance(conf);
        job.setMapperClass(Words.class);
        job.setReducerClass(LongSumReducer.class);
        job.setOutputKeyClass(Text.class);
        job.setOutputValueClass(LongWritable.class);
        job.addCacheFile(URI.create(cache));
        FileInputFormat.addInputPath(job, new Path(input));
        FileOutputFormat.setOutputPath(job, new Path(output));
        return job;
    }

    /** The files below a directory with their texts; empty if it is missing. */
    static Map<String, String> files(Path directory, Configuration conf) throws IOException {
        FileSystem files = directory.getFileSystem(conf);
        Map<String, String> found = new TreeMap<>();
        for (FileStatus child : files.exists(directory) ? files.listStatus(directory) : new FileStatus[0]) {
            String name = child.getPath().getName();
            if (child.isDirectory()) {
                files(child.getPath(), conf).forEach((path, text) -> found.put(name + "/" + path, text));
            } else {
                try (InputStream in = files.open(child.getPath())) {
                    found.put(name, new String(in.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
        return found;
    }

    @Override
    public int run(String[] args) throws Exception {
        return of(getConf(), args[0], args[1], args[2]).waitForCompletion(false) ? 0 : 1;
    }

    public static void main(String[] args) throws Exception {
        System.exit(ToolRunner.run(new SideFilesJob(), args));
    }
}
