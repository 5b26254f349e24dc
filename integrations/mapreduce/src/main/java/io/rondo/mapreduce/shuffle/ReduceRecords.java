package io.rondo.mapreduce.shuffle;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.shuffle.RawPartition;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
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
    private final Progress progress = new Progress();
    private final ByteOutput serializedKey = new ByteOutput(64);
    private KeyForm form;

    /** @param forms finds the form of the keys from the task's configuration */
    ReduceRecords(RawPartition partition, Function<JobConf, KeyForm> forms) {
        this.partition = partition;
        this.forms = forms;
    }

    @Override
    public void configure(JobConf task) {
        form = forms.apply(task);
    }

    @Override
    public boolean next() throws IOException {
        if (!partition.next()) {
            return false;
        }
        ByteView packed = partition.key();
        serializedKey.position = 0;
        form.unpack(packed.bytes, packed.offset, packed.length, serializedKey);
        return true;
    }

    @Override
    public DataInputBuffer getKey() {
        key.reset(serializedKey.bytes, serializedKey.position);
        return key;
    }

    @Override
    public DataInputBuffer getValue() {
        ByteView bytes = partition.value();
        value.reset(bytes.bytes, bytes.offset, bytes.length);
        return value;
    }

    @Override
    public Progress getProgress() {
        progress.set((float) partition.fraction());
        return progress;
    }

    @Override
    public void close() {}
}
