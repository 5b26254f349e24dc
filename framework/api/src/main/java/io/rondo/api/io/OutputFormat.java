package io.rondo.api.io;

import io.rondo.api.codec.ByteView;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** How records are written to a file. For a format of your own, give it to an {@link io.rondo.api.Output}. */
public interface OutputFormat<K, V> {
    /** Begins a file. Called in a task, once for each part file. The writer closes the file. */
    RecordWriter<K, V> open(OutputFile file) throws IOException;

    /** Names the format and its parameters. Client and tasks compare it, to make sure that they run the same plan. */
    String name();

    /** The suffix of its part files, such as {@code .csv}. */
    default String suffix() {
        return "";
    }

    /**
     * Whether its writers take, in place of a String or a {@code byte[]}, a {@link ByteView} of its bytes, a String's
     * in UTF-8, and write the same. The view is valid during the call only. A format that does is faster where records
     * are passed on unchanged.
     */
    default boolean takesViews() {
        return false;
    }

    /** Whether it writes text, which the setting {@code rondo.output-compression} may compress. */
    default boolean text() {
        return false;
    }

    /**
     * The same format with a compression within its files, as Parquet has. Empty if
     * {@link io.rondo.api.Output#compressed} is to compress them as a whole.
     *
     * @throws IllegalArgumentException if the format does not have that compression
     */
    default Optional<OutputFormat<K, V>> compressedWithin(String compression) {
        return Optional.empty();
    }

    /**
     * The format for files whose directories hold these columns. A format with columns leaves them out. Called before
     * {@link #forValues}.
     */
    default OutputFormat<K, V> withoutColumns(List<String> columns) {
        return this;
    }

    /**
     * The format for {@link io.rondo.api.Output#addingColumns}.
     *
     * @throws IllegalArgumentException if it has no columns
     */
    default OutputFormat<K, V> addingColumns() {
        throw new IllegalArgumentException("The files of " + name() + " have no columns. Leave out addingColumns.");
    }

    /**
     * The format for values of this class. Called when the program is defined, so that a format with a schema can
     * derive it.
     *
     * @param valueType Object if the program does not show it
     * @throws io.rondo.api.IllegalPlan if such values cannot be written
     */
    default OutputFormat<K, V> forValues(Class<?> valueType) {
        return this;
    }
}
