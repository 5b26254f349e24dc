package io.rondo.mapreduce.installed;

import java.util.concurrent.CountDownLatch;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.io.LongWritable;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.mapreduce.Job;
import org.apache.hadoop.mapreduce.Mapper;
import org.apache.hadoop.mapreduce.lib.input.FileInputFormat;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;

/** Submits a job whose map fails once and then never ends, and leaves it running. */
public final class TroubledJob {
    private TroubledJob() {}

    public static final class Troubled extends Mapper<LongWritable, Text, LongWritable, Text> {
        @Override
        protected void map(LongWritable offset, Text line, Context context) throws InterruptedException {
            if (context.getTaskAttemptID().getId() == 0) {
                System.out.println("a \u001b[31mred line");
                throw new IllegalStateException("the first attempt fails");
            }
            new CountDownLatch(1).await();
        }
    }

    public static void main(String[] args) throws Exception {
        Job job = Job.getInstance(new Configuration(), "troubled");
        job.getConfiguration().setLong("mapreduce.task.timeout", 3_600_000);
        job.setJarByClass(TroubledJob.class);
        job.setMapperClass(Troubled.class);
        FileInputFormat.addInputPath(job, new Path(args[0]));
        FileOutputFormat.setOutputPath(job, new Path(args[1]));
        job.submit();
        System.out.println(job.getJobID());
    }
}
