package io.rondo.mapreduce.shuffle;

import io.rondo.api.codec.ByteView;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.shuffle.RawPartition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Function;
import org.apache.hadoop.io.DataInputBuffer;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.JobConfigurable;
import org.apache.hadoop.mapred.RawKeyValueIterator;
import org.apache.hadoop.util.Progress;

/** Gives Hadoop's reduce task its partition, once it has been configured with that task's configuration. */
final class ReduceRecords implements RawKeyValueIterator, JobConfigurable {
    private final RawPartition partition;
    private final Function<JobConf, KeyForm> forms;
    private final DataInputBuffer key = new DataInputBuffer();
    private final DataInputBuffer value = new DataInputBuffer();
    private final Progress progress = new ReadFraction();
    private JobConf job;
    private KeyForm form;
    private boolean oldApi;
    private ByteOutput currentKey = new ByteOutput(64);
    /** Hadoop reads one record ahead, so this is mostly the key that the reducer has. */
    private ByteOutput previousKey = new ByteOutput(64);

    private boolean reducerHasCurrentKey;
    private boolean ended;

    /** @param forms finds the form of the keys from the task's configuration */
    ReduceRecords(RawPartition partition, Function<JobConf, KeyForm> forms) {
        this.partition = partition;
        this.forms = forms;
    }

    @Override
    public void configure(JobConf conf) {
        job = conf;
        form = forms.apply(conf);
        oldApi = !conf.getUseNewReducer();
    }

    @Override
    public boolean next() throws IOException {
        if (!partition.next()) {
            ended = true;
            return false;
        }
        ByteOutput free = previousKey;
        previousKey = currentKey;
        currentKey = free;
        currentKey.position = 0;
        ByteView packed = partition.key();
        form.unpack(packed.bytes, packed.offset, packed.length, currentKey);
        reducerHasCurrentKey = false;
        return true;
    }

    @Override
    public DataInputBuffer getKey() {
        key.reset(currentKey.bytes, currentKey.position);
        return key;
    }

    @Override
    public DataInputBuffer getValue() {
        ByteView bytes = partition.value();
        value.reset(bytes.bytes, bytes.offset, bytes.length);
        reduces();
        return value;
    }

    /** The {@code mapred} API asks for it before each group, whose first value it has not read by then. */
    @Override
    public Progress getProgress() {
        if (oldApi && !ended) {
            reduces();
        }
        return progress;
    }

    private void reduces() {
        reducerHasCurrentKey = true;
        partition.describeKeyBy(this);
    }

    @Override
    public void close() {}

    /** The key that the reducer has, for the message of a failure. */
    @Override
    public String toString() {
        ByteOutput serialized = reducerHasCurrentKey ? currentKey : previousKey;
        try {
            return String.valueOf(new Serialized<>(job, job.getMapOutputKeyClass())
                    .read(serialized.bytes, 0, serialized.position, null));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Hadoop asks after each record, so this takes no lock. */
    @SuppressWarnings("UnsynchronizedOverridesSynchronized")
    private final class ReadFraction extends Progress {
        @Override
        public float getProgress() {
            return (float) partition.fraction();
        }

        @Override
        public float get() {
            return getProgress();
        }
    }
}
