package io.rondo.mapreduce.task;

import java.io.IOException;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.Counter;
import org.apache.hadoop.mapreduce.RecordWriter;
import org.apache.hadoop.mapreduce.TaskAttemptContext;
import org.apache.hadoop.mapreduce.TaskCounter;

/** The writer of the job's output format, of either API, with the counters of its records and bytes. */
final class OutputWriter extends RecordWriter<Object, Object> {
    private final AttemptReporter reporter;
    private final Counter records;
    private final FileTraffic.Meter bytes;
    private final RecordWriter<Object, Object> writer;

    OutputWriter(HadoopAttempt attempt, TaskAttemptContext context) throws IOException, InterruptedException {
        JobConf conf = attempt.conf;
        this.reporter = attempt.reporter;
        this.records = reporter.getCounter(
                attempt.task.isMapTask() ? TaskCounter.MAP_OUTPUT_RECORDS : TaskCounter.REDUCE_OUTPUT_RECORDS);
        this.bytes = attempt.traffic.writing(attempt.output.writesFiles() ? attempt.output.directory() : null, conf);
        long start = bytes.now();
        this.writer = attempt.output.open(context, reporter);
        bytes.countSince(start);
    }

    @Override
    public void write(Object key, Object value) throws IOException, InterruptedException {
        reporter.dropForeignInterrupt();
        reporter.progress();
        long start = bytes.now();
        writer.write(key, value);
        bytes.countSince(start);
        records.increment(1);
    }

    @Override
    public void close(TaskAttemptContext context) throws IOException, InterruptedException {
        reporter.dropForeignInterrupt();
        long start = bytes.now();
        writer.close(context);
        bytes.countSince(start);
    }
}
