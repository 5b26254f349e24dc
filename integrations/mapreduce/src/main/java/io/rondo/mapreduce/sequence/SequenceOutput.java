package io.rondo.mapreduce.sequence;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.OutputFile;
import io.rondo.api.io.OutputFormat;
import io.rondo.api.io.RecordWriter;
import io.rondo.jobmaster.client.submit.HadoopConnector;
import io.rondo.mapreduce.writable.Writables;
import java.io.IOException;
import java.util.Optional;

/** Writes SequenceFiles, which are compressed in blocks if at all. */
public final class SequenceOutput<K, V> implements OutputFormat<K, V>, HadoopConnector {
    private final Field<K> keys;
    private final Field<V> values;
    private final Optional<String> compression;

    public SequenceOutput(Class<K> keyType, Class<V> valueType) {
        this(writable(keyType), writable(valueType), Optional.empty());
    }

    private SequenceOutput(Field<K> keys, Field<V> values, Optional<String> compression) {
        this.keys = keys;
        this.values = values;
        this.compression = compression;
    }

    private static <T> Field<T> writable(Class<T> type) {
        Field<T> field = new Field<>(type);
        if (Writables.maker(field.stored()).isEmpty()) {
            throw new IllegalPlan("Nobody could read a SequenceFile of " + type.getName() + ". Name a class that is not"
                    + " abstract, and has a constructor without parameters.");
        }
        return field;
    }

    @Override
    public RecordWriter<K, V> open(OutputFile file) throws IOException {
        return new SequenceWriter<>(file, keys, values, Packing.codecOf(compression.orElse("none")));
    }

    @Override
    public Optional<OutputFormat<K, V>> compressedWithin(String name) {
        var unused = Packing.codecOf(name); // refuses an unknown name
        if (compression.isPresent()) {
            throw new IllegalPlan("compressed repeats an earlier choice. Leave out one of the two.");
        }
        return Optional.of(new SequenceOutput<>(keys, values, Optional.of(name)));
    }

    @Override
    public String name() {
        return "SequenceFile(" + keys.stored().getName() + ", "
                + values.stored().getName() + ")"
                + compression.map(name -> "-" + name).orElse("");
    }
}
