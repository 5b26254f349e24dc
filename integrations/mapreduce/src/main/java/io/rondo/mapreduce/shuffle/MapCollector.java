package io.rondo.mapreduce.shuffle;

import java.io.IOException;
import java.util.function.Function;
import org.apache.hadoop.mapred.Counters;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.MapOutputCollector;
import org.apache.hadoop.mapred.Reporter;
import org.apache.hadoop.mapreduce.TaskCounter;

/**
 * Takes a mapper's records in place of Hadoop's sort buffer, with the same checks and counters. Any thread may collect.
 * The task's own has a lane to itself, so that it needs no lock.
 */
final class MapCollector<K, V> implements MapOutputCollector<K, V> {
    private final Function<JobConf, KeyForm> forms;
    private final Sender sender;
    private final HadoopShuffle.MemoryShare memory;
    private final Thread thread = Thread.currentThread();
    private Class<?> keyClass;
    private Class<?> valueClass;
    private int partitions;
    private Counters.Counter outputRecords;
    private Counters.Counter outputBytes;
    private Lane<K, V> own;
    private long ownRecords;
    private Lane<K, V> others;
    private long otherRecords;

    /** @param forms finds the form of the keys from the task's configuration */
    MapCollector(Function<JobConf, KeyForm> forms, Sender sender, HadoopShuffle.MemoryShare memory) {
        this.memory = memory;
        this.forms = forms;
        this.sender = sender;
    }

    @Override
    public void init(Context task) throws IOException, ClassNotFoundException {
        JobConf job = task.getJobConf();
        KeyForm form = forms.apply(job);
        keyClass = job.getMapOutputKeyClass();
        valueClass = job.getMapOutputValueClass();
        partitions = job.getNumReduceTasks();
        Reporter reporter = task.getReporter();
        outputRecords = reporter.getCounter(TaskCounter.MAP_OUTPUT_RECORDS);
        outputBytes = reporter.getCounter(TaskCounter.MAP_OUTPUT_BYTES);
        JobCombiner<K, V> combiner = JobCombiner.isConfigured(job) ? new JobCombiner<>(task, form) : null;
        long share = combiner == null ? 0 : memory.bytes();
        own = lane(job, form, combiner, share);
        others = lane(job, form, combiner, share);
    }

    private Lane<K, V> lane(JobConf job, KeyForm form, JobCombiner<K, V> combiner, long share) throws IOException {
        return combiner == null
                ? new DirectLane<>(new RecordEncoder<>(job, form), sender)
                : new CombiningLane<>(job, form, combiner, sender, share);
    }

    @Override
    public void collect(K key, V value, int partition) throws IOException, InterruptedException {
        if (key.getClass() != keyClass || value.getClass() != valueClass || partition < 0 || partition >= partitions) {
            throw refusal(key, value, partition);
        }
        if (Thread.currentThread() == thread) {
            own.add(key, value, partition);
            ownRecords++;
            count();
        } else {
            collectElsewhere(key, value, partition);
        }
    }

    private synchronized void collectElsewhere(K key, V value, int partition) throws IOException, InterruptedException {
        others.add(key, value, partition);
        otherRecords++;
        count();
    }

    /** In Hadoop's words, which people know and search for. */
    private IOException refusal(K key, V value, int partition) {
        if (key.getClass() != keyClass) {
            return mismatch("key", keyClass, key);
        }
        return value.getClass() != valueClass
                ? mismatch("value", valueClass, value)
                : new IOException("Illegal partition for " + key + " (" + partition + ")");
    }

    private static IOException mismatch(String what, Class<?> expected, Object received) {
        return new IOException("Type mismatch in " + what + " from map: expected " + expected.getName() + ", received "
                + received.getClass().getName());
    }

    /** While several threads collect, the sums may lag. */
    private void count() {
        outputRecords.setValue(ownRecords + otherRecords);
        outputBytes.setValue(own.serializedBytes() + others.serializedBytes());
    }

    @Override
    public synchronized void flush() throws IOException, InterruptedException {
        count();
        others.finish();
        own.finish();
    }

    @Override
    public void close() {}
}
