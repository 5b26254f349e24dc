package io.rondo.api;

import io.rondo.api.io.InputFormat;
import io.rondo.api.io.Origin;
import io.rondo.plan.format.GeneratedRecords;
import io.rondo.plan.format.RangeSource;
import java.util.List;
import java.util.Optional;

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

    /**
     * Files, or with a range the records that the format makes of its numbers. The format then gets no file, and
     * slices whose start and length count numbers.
     *
     * @deprecated leave out the empty range; for generated records, map {@link Range#of} or implement a
     *     {@link io.rondo.api.io.Source}
     */
    @Deprecated
    public Input(
            List<String> paths, InputFormat<K, V> format, Class<K> keyType, Class<V> valueType, Optional<Range> range) {
        this(
                paths,
                range.isEmpty()
                        ? format
                        : new GeneratedRecords<>(
                                new RangeSource(
                                        range.get().records(), range.get().tasks()),
                                format,
                                keyType,
                                valueType),
                keyType,
                valueType);
    }

    /**
     * The range that the constructor was given.
     *
     * @deprecated see that constructor
     */
    @Deprecated
    public Optional<Range> range() {
        return format instanceof GeneratedRecords<K, V> generated
                ? Optional.of(new Range(
                        generated.numbers().records(), generated.numbers().tasks()))
                : Optional.empty();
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
