package io.rondo.mapreduce.task;

import java.io.IOException;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.MapOutputCollector;
import org.apache.hadoop.mapred.MapRunnable;
import org.apache.hadoop.mapred.MapTask;
import org.apache.hadoop.mapreduce.InputFormat;
import org.apache.hadoop.mapreduce.InputSplit;
import org.apache.hadoop.mapreduce.Mapper;
import org.apache.hadoop.mapreduce.Partitioner;
import org.apache.hadoop.mapreduce.RecordReader;
import org.apache.hadoop.mapreduce.RecordWriter;
import org.apache.hadoop.mapreduce.TaskAttemptContext;
import org.apache.hadoop.mapreduce.lib.map.WrappedMapper;
import org.apache.hadoop.mapreduce.task.MapContextImpl;
import org.apache.hadoop.mapreduce.task.TaskAttemptContextImpl;
import org.apache.hadoop.util.ReflectionUtils;

/** Runs a mapper of either API over its split. Objects are made and closed in the order in which Hadoop does it. */
@SuppressWarnings("unchecked")
final class MapLoop {
    private final HadoopAttempt attempt;
    private final JobConf conf;
    private final TaskAttemptContext context;
    private final MapOutputCollector<Object, Object> collector;
    private boolean mapped;

    private interface Partitioning {
        int of(Object key, Object value, int partitions);
    }

    MapLoop(HadoopAttempt attempt, MapOutputCollector<?, ?> collector) {
        this.attempt = attempt;
        this.conf = attempt.conf;
        this.context = new TaskAttemptContextImpl(conf, attempt.id, attempt.reporter);
        this.collector = (MapOutputCollector<Object, Object>) collector;
    }

    void run() throws Exception {
        if (attempt.usesNewApi()) {
            runNew();
        } else {
            runOld();
        }
    }

    private void runNew() throws Exception {
        Mapper<Object, Object, Object, Object> mapper = make(context.getMapperClass());
        InputFormat<Object, Object> format = make(context.getInputFormatClass());
        MapInput input = new MapInput(attempt);
        RecordReader<Object, Object> reader = input.open(format, context);
        RecordWriter<Object, Object> writer = openOutputOrClose(reader::close);
        InputSplit split = (InputSplit) input.split();
        Mapper<Object, Object, Object, Object>.Context own = new WrappedMapper<>()
                .getMapContext(new MapContextImpl<>(
                        conf, attempt.id, reader, writer, attempt.output.committer(), attempt.reporter, split));
        Steps.Step map = () -> {
            reader.initialize(split, own);
            mapper.run(own);
            mapped = true;
        };
        Steps.thenClose(() -> Steps.thenClose(map, reader::close), () -> writer.close(own));
    }

    private void runOld() throws Exception {
        org.apache.hadoop.mapred.RecordReader<Object, Object> reader = new MapInput(attempt).openOld();
        RecordWriter<Object, Object> writer = openOutputOrClose(reader::close);
        Steps.Step map = () -> {
            MapRunnable<Object, Object, Object, Object> runner = make(conf.getMapRunnerClass());
            runner.run(reader, Steps.forOldApi(writer), attempt.reporter);
            mapped = true;
        };
        Steps.Step closeWriter = () -> writer.close(context);
        if (collector == null) {
            Steps.thenClose(() -> Steps.thenClose(map, reader::close), closeWriter);
        } else {
            Steps.thenClose(() -> Steps.thenClose(map, closeWriter), reader::close);
        }
    }

    /** The JVM outlives the attempt, so a reader must not stay open. */
    private RecordWriter<Object, Object> openOutputOrClose(Steps.Step closeReader) throws Exception {
        try {
            return new CheckedWriter(attempt.context, openOutput());
        } catch (Exception | Error e) {
            Steps.closeAfter(e, closeReader);
            throw e;
        }
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // Hadoop's classes are configured without their type arguments
    private <T> T make(Class<?> type) {
        return (T) ReflectionUtils.newInstance(type, conf);
    }

    private RecordWriter<Object, Object> openOutput() throws Exception {
        if (collector == null) {
            return new OutputWriter(attempt, context);
        }
        collector.init(new MapOutputCollector.Context((MapTask) attempt.task, conf, attempt.reporter));
        int partitions = conf.getNumReduceTasks();
        Partitioning partitioning = partitioning(partitions);
        return new RecordWriter<>() {
            @Override
            public void write(Object key, Object value) throws IOException, InterruptedException {
                attempt.context.progress();
                collector.collect(key, value, partitioning.of(key, value, partitions));
            }

            @Override
            public void close(TaskAttemptContext unused) throws IOException, InterruptedException {
                try {
                    if (mapped) {
                        collector.flush();
                    }
                } catch (ClassNotFoundException e) {
                    throw new IOException(e);
                } finally {
                    collector.close();
                }
            }
        };
    }

    /** Hadoop does not make the partitioner for a single reducer, and jobs rely on that. */
    private Partitioning partitioning(int partitions) throws ClassNotFoundException {
        if (partitions == 1) {
            return (key, value, count) -> 0;
        }
        if (attempt.usesNewApi()) {
            Partitioner<Object, Object> partitioner = make(context.getPartitionerClass());
            return partitioner::getPartition;
        }
        org.apache.hadoop.mapred.Partitioner<Object, Object> partitioner = make(conf.getPartitionerClass());
        return partitioner::getPartition;
    }
}
