package io.rondo.peers;

import java.util.UUID;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.io.IntWritable;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.mapreduce.Job;
import org.apache.hadoop.mapreduce.lib.input.FileInputFormat;
import org.apache.hadoop.mapreduce.lib.map.TokenCounterMapper;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;
import org.apache.hadoop.mapreduce.lib.reduce.IntSumReducer;

/** Counts words six times, each time those of the last count: {@code INPUT OUTPUT}. */
public final class TinyJobs {
    private static final int JOBS = 6;

    private TinyJobs() {}

    public static void main(String[] args) throws Exception {
        Configuration conf = new Configuration();
        Path steps = new Path("steps-" + UUID.randomUUID());
        Path input = new Path("file:" + args[0]);
        for (int number = 1; number <= JOBS; number++) {
            Path output = number == JOBS ? new Path("file:" + args[1]) : new Path(steps, "count-" + number);
            Job job = Job.getInstance(conf, "count " + number);
            job.setJarByClass(TinyJobs.class);
            job.setMapperClass(TokenCounterMapper.class);
            job.setReducerClass(IntSumReducer.class);
            job.setOutputKeyClass(Text.class);
            job.setOutputValueClass(IntWritable.class);
            FileInputFormat.addInputPath(job, input);
            FileOutputFormat.setOutputPath(job, output);
            if (!job.waitForCompletion(true)) {
                System.exit(1);
            }
            input = output;
        }
        steps.getFileSystem(conf).delete(steps, true);
    }
}
