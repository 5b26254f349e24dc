package io.rondo.mapreduce.sequence;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.RecordReader;
import io.rondo.jobmaster.client.submit.HadoopConnector;
import java.io.IOException;

/** Reads SequenceFiles, whether their records, their blocks or nothing is compressed. */
public final class SequenceInput<K, V> implements InputFormat<K, V>, HadoopConnector {
    private final Field<K> keys;
    private final Field<V> values;

    public SequenceInput(Class<K> keyType, Class<V> valueType) {
        this.keys = new Field<>(keyType);
        this.values = new Field<>(valueType);
    }

    @Override
    public boolean splittable() {
        return true;
    }

    @Override
    public RecordReader<K, V> open(InputFile file, FileSlice slice) throws IOException {
        return new SequenceReader<>(file, slice, keys, values);
    }

    @Override
    public String name() {
        return "SequenceFile(" + keys.type().getTypeName() + ", "
                + values.type().getTypeName() + ")";
    }
}
