package io.rondo.mapreduce.task;

import java.io.IOException;
import org.apache.hadoop.io.DataInputBuffer;
import org.apache.hadoop.io.RawComparator;
import org.apache.hadoop.mapred.Counters;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.JobConfigurable;
import org.apache.hadoop.mapred.OutputCollector;
import org.apache.hadoop.mapred.RawKeyValueIterator;
import org.apache.hadoop.mapred.Task;
import org.apache.hadoop.mapreduce.Reducer;
import org.apache.hadoop.mapreduce.TaskAttemptContext;
import org.apache.hadoop.mapreduce.TaskCounter;
import org.apache.hadoop.mapreduce.lib.reduce.WrappedReducer;
import org.apache.hadoop.mapreduce.task.ReduceContextImpl;
import org.apache.hadoop.mapreduce.task.TaskAttemptContextImpl;
import org.apache.hadoop.util.Progress;
import org.apache.hadoop.util.ReflectionUtils;

/** Runs a reducer of either API over its partition, in the groups of the job's grouping comparator. */
@SuppressWarnings("unchecked")
final class ReduceLoop {
    /** The progress is asked for one in this many records. */
    private static final int PROGRESS_SAMPLE = 256;

    private final HadoopAttempt attempt;
    private final JobConf conf;
    private final AttemptReporter reporter;
    private final TaskAttemptContext context;
    private final RawKeyValueIterator records;
    private final RawComparator<Object> grouping;
    private final Class<Object> keyClass;
    private final Class<Object> valueClass;
    private final Counters.Counter groups;
    private final Counters.Counter values;
    /** Null outside of a group. */
    private Object key;

    ReduceLoop(HadoopAttempt attempt, RawKeyValueIterator records) {
        this.attempt = attempt;
        this.conf = attempt.conf;
        this.reporter = attempt.reporter;
        this.context = new TaskAttemptContextImpl(conf, attempt.id, reporter);
        if (records instanceof JobConfigurable shuffle) {
            shuffle.configure(conf);
        }
        this.records = new Watched(records);
        this.grouping = conf.getOutputValueGroupingComparator();
        this.keyClass = (Class<Object>) conf.getMapOutputKeyClass();
        this.valueClass = (Class<Object>) conf.getMapOutputValueClass();
        this.groups = reporter.getCounter(TaskCounter.REDUCE_INPUT_GROUPS);
        this.values = reporter.getCounter(TaskCounter.REDUCE_INPUT_RECORDS);
    }

    void run() throws Exception {
        reporter.getCounter(TaskCounter.SHUFFLED_MAPS).increment(conf.getNumMapTasks());
        attempt.context.positionBy(() -> key == null ? "" : "the group of key " + Steps.shown(key));
        if (attempt.usesNewApi()) {
            runNew();
        } else {
            runOld();
        }
    }

    private void runNew() throws Exception {
        Reducer<Object, Object, Object, Object> reducer =
                (Reducer<Object, Object, Object, Object>) ReflectionUtils.newInstance(context.getReducerClass(), conf);
        CheckedWriter writer = new CheckedWriter(attempt.context, new OutputWriter(attempt, context));
        Reducer<Object, Object, Object, Object>.Context own = new WrappedReducer<>()
                .getReducerContext(
                        new ReduceContextImpl<Object, Object, Object, Object>(
                                conf,
                                attempt.id,
                                records,
                                groups,
                                values,
                                writer,
                                attempt.output.committer(),
                                reporter,
                                grouping,
                                keyClass,
                                valueClass) {
                            @Override
                            public boolean nextKey() throws IOException, InterruptedException {
                                boolean found = super.nextKey();
                                ReduceLoop.this.key = found ? getCurrentKey() : null;
                                return found;
                            }
                        });
        Steps.thenClose(() -> reducer.run(own), () -> writer.close(own));
    }

    private void runOld() throws Exception {
        org.apache.hadoop.mapred.Reducer<Object, Object, Object, Object> reducer =
                ReflectionUtils.newInstance(conf.getReducerClass(), conf);
        CheckedWriter writer = new CheckedWriter(attempt.context, new OutputWriter(attempt, context));
        OutputCollector<Object, Object> out = Steps.forOldApi(writer);
        Steps.Step reduce = () -> {
            // Hadoop's only public iterator over groups; it counts the values that are taken, as a reduce does.
            Task.CombineValuesIterator<Object, Object> group =
                    new Task.CombineValuesIterator<>(records, grouping, keyClass, valueClass, conf, reporter, values);
            for (; group.more(); group.nextKey()) {
                key = group.getKey();
                groups.increment(1);
                reducer.reduce(key, group, out, reporter);
            }
            key = null;
        };
        Steps.thenClose(() -> Steps.thenClose(reduce, reducer::close), () -> writer.close(context));
    }

    private final class Watched implements RawKeyValueIterator {
        private final RawKeyValueIterator in;
        private long read;

        Watched(RawKeyValueIterator in) {
            this.in = in;
        }

        @Override
        public boolean next() throws IOException {
            if (read++ % PROGRESS_SAMPLE == 0) {
                reporter.setProgress(in.getProgress().getProgress());
            } else {
                reporter.progress();
            }
            reporter.dropForeignInterrupt();
            return in.next();
        }

        @Override
        public DataInputBuffer getKey() throws IOException {
            return in.getKey();
        }

        @Override
        public DataInputBuffer getValue() throws IOException {
            return in.getValue();
        }

        @Override
        public Progress getProgress() {
            return in.getProgress();
        }

        @Override
        public void close() {}
    }
}
