package io.rondo.api;

import io.rondo.api.io.InputFormat;
import io.rondo.api.io.Origin;
import java.util.List;

/**
 * Files in a format, for a plan to read.
 *
 * @param paths files, directories, which stand for all files below them, or patterns such as {@code logs/*.gz}; at
 *     least one. Names that begin with a dot or an underscore are skipped unless a path names them.
 * @param keyType the class of the keys that the format reads
 * @param valueType the class of the values that the format reads
 */
public record Input<K, V>(List<String> paths, InputFormat<K, V> format, Class<K> keyType, Class<V> valueType)
        implements Origin<K, V> {
    public Input {
        paths = List.copyOf(paths);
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
