package io.rondo.mapreduce.shuffle;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.NoSuchElementException;
import org.apache.hadoop.mapred.MapOutputCollector;
import org.apache.hadoop.mapred.OutputCollector;
import org.apache.hadoop.mapreduce.ReduceContext;
import org.apache.hadoop.mapreduce.task.TaskInputOutputContextImpl;

/**
 * What a combiner of the {@code mapreduce} API sees of a partition. As in Hadoop, key and value are objects that are
 * read anew for each record. Unlike Hadoop's context, it neither copies nor compares a key that repeats.
 */
final class CombineContext<K, V> extends TaskInputOutputContextImpl<K, V, K, V> implements ReduceContext<K, V, K, V> {
    private final Serialized<K> keys;
    private final Serialized<V> values;
    private final OutputCollector<K, V> out;
    private final Values iterator = new Values();
    private TableCursor records;
    private K key;
    private V value;
    /** Whether the iterator has yet to return the current record. */
    private boolean pending;

    private TableCursor marked;
    private long passedBeforeReset;

    CombineContext(
            MapOutputCollector.Context task,
            Serialized<K> keys,
            Serialized<V> values,
            TableCursor records,
            OutputCollector<K, V> out) {
        super(task.getJobConf(), task.getMapTask().getTaskID(), null, null, task.getReporter());
        this.keys = keys;
        this.values = values;
        this.records = records;
        this.out = out;
    }

    @Override
    public boolean nextKey() throws IOException {
        boolean skipped = false;
        while (records.groupContinues()) {
            skipped = records.next();
        }
        if (skipped) {
            read();
        }
        pending = records.next();
        if (pending) {
            read();
        }
        return pending; // at the end, the last key and value stay for the combiner's cleanup
    }

    @Override
    public boolean nextKeyValue() throws IOException {
        pending = !records.groupContinues();
        if (!records.next()) {
            pending = false;
            key = null;
            value = null;
            return false;
        }
        read();
        return true;
    }

    private void read() throws IOException {
        key = keys.read(records.key.bytes, 0, records.key.position, key);
        value = values.read(records.valueBytes(), records.valueOffset, records.valueLength, value);
    }

    @Override
    public K getCurrentKey() {
        return key;
    }

    @Override
    public V getCurrentValue() {
        return value;
    }

    @Override
    public Iterable<V> getValues() {
        return () -> iterator;
    }

    @Override
    public void write(K combinedKey, V combinedValue) throws IOException {
        out.collect(combinedKey, combinedValue);
    }

    /** The number of records that the combiner has read or skipped, each counted once. */
    long inputRecords() {
        return Math.max(passedBeforeReset, records.passed());
    }

    private final class Values implements ValueIterator<V> {
        @Override
        public boolean hasNext() {
            return pending || records.groupContinues();
        }

        @Override
        public V next() {
            if (pending) {
                pending = false;
                return value;
            }
            if (!records.groupContinues()) {
                throw new NoSuchElementException("iterate past last value");
            }
            records.next();
            try {
                read();
            } catch (IOException e) {
                throw new UncheckedIOException("A value for the combiner cannot be read: " + e, e);
            }
            return value;
        }

        @Override
        public void mark() {
            marked = records.copy();
        }

        @Override
        public void reset() throws IOException {
            if (marked == null) {
                throw new IOException("Reset called without a previous mark");
            }
            passedBeforeReset = inputRecords();
            records = marked.copy();
            read();
            pending = true;
        }

        @Override
        public void clearMark() {
            marked = null;
        }

        @Override
        public void resetBackupStore() {
            marked = null;
        }
    }
}
