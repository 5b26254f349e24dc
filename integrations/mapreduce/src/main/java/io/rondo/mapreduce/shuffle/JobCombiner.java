package io.rondo.mapreduce.shuffle;

import io.rondo.engine.data.codec.EncodedOrder;
import java.io.IOException;
import java.util.Optional;
import org.apache.hadoop.io.DataInputBuffer;
import org.apache.hadoop.io.RawComparator;
import org.apache.hadoop.mapred.Counters;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.MapOutputCollector;
import org.apache.hadoop.mapred.OutputCollector;
import org.apache.hadoop.mapred.RawKeyValueIterator;
import org.apache.hadoop.mapred.Task;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.Reducer;
import org.apache.hadoop.mapreduce.TaskCounter;
import org.apache.hadoop.mapreduce.lib.reduce.WrappedReducer;
import org.apache.hadoop.util.Progress;
import org.apache.hadoop.util.ReflectionUtils;

/**
 * Runs a job's combiner, of either API, as Hadoop does at a spill: a new instance for each partition that has records,
 * which gets the keys in their order. What it writes stays in that partition, even under another key. Thread-safe.
 */
final class JobCombiner<K, V> {
    /** Takes what the combiner writes, on any thread but on one at a time. */
    interface Output<K, V> {
        void add(K key, V value, int partition) throws IOException;
    }

    private final MapOutputCollector.Context task;
    private final JobConf job;
    private final KeyForm form;
    private final int partitions;
    private final Class<K> keyClass;
    private final Class<V> valueClass;
    private final Serialized<K> keys;
    private final Serialized<V> values;
    private final Optional<EncodedOrder> order;
    /** Null if each distinct key is a group. */
    private final RawComparator<?> grouping;

    private final Counters.Counter inputRecords;
    private final Counters.Counter outputRecords;
    /** Null if the combiner is of the {@code mapreduce} API. */
    private final Task.CombinerRunner<K, V> ofOldApi;

    private final Class<?> ofNewApi;

    @SuppressWarnings("unchecked")
    JobCombiner(MapOutputCollector.Context task, KeyForm form) throws IOException, ClassNotFoundException {
        this.task = task;
        this.job = task.getJobConf();
        this.form = form;
        this.partitions = job.getNumReduceTasks();
        this.keyClass = (Class<K>) job.getMapOutputKeyClass();
        this.valueClass = (Class<V>) job.getMapOutputValueClass();
        this.keys = new Serialized<>(job, keyClass);
        this.values = new Serialized<>(job, valueClass);
        this.order = Comparators.order(job, form);
        this.inputRecords = task.getReporter().getCounter(TaskCounter.COMBINE_INPUT_RECORDS);
        this.outputRecords = task.getReporter().getCounter(TaskCounter.COMBINE_OUTPUT_RECORDS);
        boolean old = job.getCombinerClass() != null;
        this.ofOldApi = old
                ? Task.CombinerRunner.create(job, task.getMapTask().getTaskID(), inputRecords, task.getReporter(), null)
                : null;
        this.ofNewApi = job.getClass(MRJobConfig.COMBINE_CLASS_ATTR, null);
        boolean compares = form == KeyForm.COMPARED || job.get(MRJobConfig.COMBINER_GROUP_COMPARATOR_CLASS) != null;
        this.grouping = compares && !old ? job.getCombinerKeyGroupingComparator() : null;
    }

    static boolean isConfigured(JobConf job) {
        return job.getCombinerClass() != null || job.getClass(MRJobConfig.COMBINE_CLASS_ATTR, null) != null;
    }

    /** Combines all records of a table, and clears it. */
    synchronized void combine(KeyTable<K, V> table, Output<K, V> out) throws IOException, InterruptedException {
        int[][] entries = table.sorted(partitions, order);
        for (int partition = 0; partition < partitions; partition++) {
            if (entries[partition].length > 0) {
                Checked checked = new Checked(out, partition);
                run(new TableCursor(table, entries[partition], 0, form, grouping), checked);
                checked.count();
            }
        }
        table.clear();
    }

    private void run(TableCursor records, OutputCollector<K, V> out) throws IOException, InterruptedException {
        if (ofOldApi != null) {
            try {
                ofOldApi.combine(new RawRecords(records), out);
            } catch (ClassNotFoundException e) {
                throw new IOException("The combiner lacks a class: " + e.getMessage(), e);
            }
            return;
        }
        @SuppressWarnings("unchecked")
        Reducer<K, V, K, V> combiner = (Reducer<K, V, K, V>) ReflectionUtils.newInstance(ofNewApi, job);
        CombineContext<K, V> context = new CombineContext<>(task, keys, values, records, out);
        combiner.run(new WrappedReducer<K, V, K, V>().getReducerContext(context));
        inputRecords.increment(context.inputRecords());
    }

    /** Synchronized, since Streaming's combiner writes on a thread of its own. */
    private final class Checked implements OutputCollector<K, V> {
        private final Output<K, V> out;
        private final int partition;
        private long records;

        Checked(Output<K, V> out, int partition) {
            this.out = out;
            this.partition = partition;
        }

        @Override
        public synchronized void collect(K key, V value) throws IOException {
            if (key.getClass() != keyClass) {
                throw new IOException("wrong key class: " + key.getClass() + " is not " + keyClass);
            }
            if (value.getClass() != valueClass) {
                throw new IOException("wrong value class: " + value.getClass() + " is not " + valueClass);
            }
            out.add(key, value, partition);
            records++;
            task.getReporter().progress();
        }

        synchronized void count() {
            outputRecords.increment(records);
        }
    }

    private static final class RawRecords implements RawKeyValueIterator {
        private final TableCursor records;
        private final DataInputBuffer key = new DataInputBuffer();
        private final DataInputBuffer value = new DataInputBuffer();

        RawRecords(TableCursor records) {
            this.records = records;
        }

        @Override
        public boolean next() {
            return records.next();
        }

        @Override
        public DataInputBuffer getKey() {
            key.reset(records.key.bytes, records.key.position);
            return key;
        }

        @Override
        public DataInputBuffer getValue() {
            value.reset(records.valueBytes(), records.valueOffset, records.valueLength);
            return value;
        }

        @Override
        public Progress getProgress() {
            return new Progress();
        }

        @Override
        public void close() {}
    }
}
