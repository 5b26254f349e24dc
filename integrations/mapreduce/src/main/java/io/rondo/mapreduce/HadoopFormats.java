package io.rondo.mapreduce;

import io.rondo.api.Input;
import io.rondo.api.Output;
import io.rondo.api.io.Destination;
import io.rondo.api.io.Origin;
import io.rondo.mapreduce.commit.FormatSink;
import io.rondo.mapreduce.format.FormatSetup;
import io.rondo.mapreduce.format.FormatSource;
import io.rondo.mapreduce.sequence.SequenceInput;
import io.rondo.mapreduce.sequence.SequenceOutput;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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

    /**
     * What one of Hadoop's input formats reads. Writables are copied; other objects are the format's own, and valid
     * until the next record. {@code --incremental} does not apply.
     *
     * @param path a file, a directory or a pattern; empty for a format that reads no files
     * @param format an {@code InputFormat} of {@code org.apache.hadoop.mapreduce} or {@code org.apache.hadoop.mapred}
     */
    public static <K, V> Origin<K, V> hadoopFile(String path, Class<?> format, Class<K> keyType, Class<V> valueType) {
        return hadoopFile(path, format, keyType, valueType, Map.of());
    }

    /** The same with Hadoop's settings. {@link #settingsOf} takes them from a {@code Configuration}. */
    public static <K, V> Origin<K, V> hadoopFile(
            String path, Class<?> format, Class<K> keyType, Class<V> valueType, Map<String, String> settings) {
        return new FormatSource<>(new FormatSetup(path, format, settings), keyType, valueType);
    }

    /**
     * What one of Hadoop's output formats writes, committed with the job's other outputs. The job does not speculate.
     * {@code --overwrite} does not apply. If the output is in a bucket, each part file passes through {@code
     * java.io.tmpdir}.
     *
     * <p>If a process was lost while it was reserving the output, an empty hidden file whose name ends in {@code -ended}
     * stays beside the output. The file stops that process if it wakes up.
     *
     * @param path the directory. The state of the commit is kept beside it, also if the format writes elsewhere.
     * @param format an {@code OutputFormat} of {@code org.apache.hadoop.mapreduce} or {@code org.apache.hadoop.mapred}
     */
    public static <K, V> Destination<K, V> saveAsHadoopFile(
            String path, Class<?> format, Class<K> keyType, Class<V> valueType) {
        return saveAsHadoopFile(path, format, keyType, valueType, Map.of());
    }

    /** The same with Hadoop's settings. {@link #settingsOf} takes them from a {@code Configuration}. */
    public static <K, V> Destination<K, V> saveAsHadoopFile(
            String path, Class<?> format, Class<K> keyType, Class<V> valueType, Map<String, String> settings) {
        return new FormatSink<>(new FormatSetup(path, format, settings), keyType, valueType);
    }

    /** The settings in one of Hadoop's {@code Configuration}s. */
    public static Map<String, String> settingsOf(Iterable<Map.Entry<String, String>> configuration) {
        Map<String, String> settings = new HashMap<>();
        configuration.forEach(setting -> settings.put(setting.getKey(), setting.getValue()));
        return settings;
    }
}
