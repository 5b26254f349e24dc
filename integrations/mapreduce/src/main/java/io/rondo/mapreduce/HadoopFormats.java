package io.rondo.mapreduce;

import io.rondo.api.Input;
import io.rondo.api.Output;
import io.rondo.mapreduce.sequence.SequenceInput;
import io.rondo.mapreduce.sequence.SequenceOutput;
import java.util.List;

/**
 * Hadoop's formats, for a plan to read and write.
 *
 * <p>The classes of keys and values are those that the program sees. String stands for Text, {@code byte[]} for
 * BytesWritable, Void for NullWritable, and Long, Integer, Short, Byte, Double, Float and Boolean for their Writables.
 * Any other class stands for itself.
 *
 * <pre>{@code
 * plan.read(HadoopFormats.sequenceFile(args.get(0), String.class, Long.class))
 *         .fold(Long::sum)
 *         .write(HadoopFormats.saveAsSequenceFile(args.get(1), String.class, Long.class).compressed("snappy"));
 * }</pre>
 */
public final class HadoopFormats {
    private HadoopFormats() {}

    /**
     * SequenceFiles, compressed or not. Each key and value is a new object. A file of other classes fails the job.
     *
     * @param path a file, a directory or a pattern
     * @throws io.rondo.api.IllegalPlan if a class is no Writable and stands for none
     */
    public static <K, V> Input<K, V> sequenceFile(String path, Class<K> keyType, Class<V> valueType) {
        return new Input<>(List.of(path), new SequenceInput<>(keyType, valueType), keyType, valueType);
    }

    /**
     * A directory of SequenceFiles. {@link Output#compressed} compresses their blocks, and also has {@code deflate},
     * {@code snappy} and {@code lz4}.
     *
     * @throws io.rondo.api.IllegalPlan if a class is no Writable and stands for none
     */
    public static <K, V> Output<K, V> saveAsSequenceFile(String path, Class<K> keyType, Class<V> valueType) {
        return new Output<>(path, new SequenceOutput<>(keyType, valueType));
    }
}
