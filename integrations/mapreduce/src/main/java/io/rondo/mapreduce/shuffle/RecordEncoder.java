package io.rondo.mapreduce.shuffle;

import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.io.WritableUtils;
import org.apache.hadoop.mapred.JobConf;

/** Writes the keys and values of a map's output as they travel. For one thread. */
final class RecordEncoder<K, V> {
    private final KeyForm form;
    private final Serialized<K> keys;
    private final Serialized<V> values;
    private long serializedBytes;

    @SuppressWarnings("unchecked")
    RecordEncoder(JobConf job, KeyForm form) throws IOException {
        this.form = form;
        this.keys = new Serialized<>(job, (Class<K>) job.getMapOutputKeyClass());
        this.values = new Serialized<>(job, (Class<V>) job.getMapOutputValueClass());
    }

    void writeKey(K key, ByteOutput out) throws IOException {
        if (form == KeyForm.TEXT) {
            int length = ((Text) key).getLength();
            out.write(((Text) key).getBytes(), 0, length);
            serializedBytes += WritableUtils.getVIntSize(length) + (long) length;
        } else {
            int start = out.position;
            keys.write(key, out);
            serializedBytes += out.position - start;
            form.pack(out, start);
        }
    }

    void writeValue(V value, ByteOutput out) throws IOException {
        int start = out.position;
        values.write(value, out);
        serializedBytes += out.position - start;
    }

    /** The size of all that was written, as Hadoop serializes it. */
    long serializedBytes() {
        return serializedBytes;
    }
}
