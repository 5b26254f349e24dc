package io.rondo.api;

import io.rondo.api.io.InputFormat;
import io.rondo.api.io.Origin;
import io.rondo.plan.compress.Compressions;
import java.util.List;

/**
 * Files in a format, for a plan to read.
 *
 * @param paths files, directories, which stand for all files below them, or patterns such as {@code logs/*.gz}; at
 *     least one. Names that begin with a dot or an underscore are skipped unless a path names them.
 * @param keyType the class of the keys that the format reads
 * @param valueType the class of the values that the format reads
 * @param compression what {@link #compressed} has named, or the empty string
 * @param position what {@link #incremental} has named, or the empty string
 */
public record Input<K, V>(
        List<String> paths,
        InputFormat<K, V> format,
        Class<K> keyType,
        Class<V> valueType,
        String compression,
        String position)
        implements Origin<K, V> {
    public Input {
        paths = List.copyOf(paths);
    }

    /** Files that are all read in each run. */
    public Input(
            List<String> paths, InputFormat<K, V> format, Class<K> keyType, Class<V> valueType, String compression) {
        this(paths, format, keyType, valueType, compression, "");
    }

    /** Files whose compression is not named. */
    public Input(List<String> paths, InputFormat<K, V> format, Class<K> keyType, Class<V> valueType) {
        this(paths, format, keyType, valueType, "");
    }

    /**
     * The same files, read with this compression whatever their names and first bytes say. Without it, the setting
     * {@code rondo.input-compression} decides.
     *
     * @param name {@code gzip}, {@code bzip2}, {@code zstd}, {@code xz}, {@code deflate}, {@code lz4}, {@code snappy},
     *     {@code compress}, {@code zip} or {@code none}
     * @throws IllegalPlan if the format does not decompress whole files, or the compression was named before
     * @throws IllegalArgumentException if there is no such compression; the message lists them
     */
    public Input<K, V> compressed(String name) {
        Compressions.requireReadable(name);
        if (!compression.isEmpty()) {
            throw new IllegalPlan("compressed repeats an earlier choice. Leave out one of the two.");
        }
        if (!format.decompresses()) {
            throw new IllegalPlan("The files of " + format.name() + " are not decompressed as a whole. Leave out"
                    + " compressed for " + name() + ".");
        }
        return new Input<>(paths, format, keyType, valueType, name, position);
    }

    /**
     * Only those of the files that no committed run has read. The list of what was read, the position, is committed by
     * the same decision as the job's outputs. If no incremental input has anything new, the job normally does
     * not run.
     *
     * @param path where the position is kept: a path of its own, as that of an output
     * @throws IllegalPlan if the path is empty, or a position was named before
     */
    public Input<K, V> incremental(String path) {
        if (path.isEmpty()) {
            throw new IllegalPlan("incremental needs the path at which the position of " + name() + " is kept.");
        }
        if (!position.isEmpty()) {
            throw new IllegalPlan("incremental repeats an earlier choice. Leave out one of the two.");
        }
        return new Input<>(paths, format, keyType, valueType, compression, path);
    }

    @Override
    public String name() {
        return String.join(", ", paths);
    }

    @Override
    public boolean keysArePositions() {
        return format.keysArePositions();
    }
}
