package io.rondo.api.io;

import io.rondo.api.codec.ByteView;
import java.io.IOException;
import java.util.Optional;

/** How records lie in a file. For a format of your own, give it to an {@link io.rondo.api.Input}. */
public interface InputFormat<K, V> {
    /** Whether a file can be read from the middle, and so by several tasks. */
    boolean splittable();

    /** Whether {@link #open} decompresses compressed files, such as {@code a.gz}. */
    default boolean decompresses() {
        return false;
    }

    /**
     * Reads the records that begin in a slice of a file. Slices of one file lie side by side, and each record must be
     * read in one of them. Called in a task, once for each slice, and on the client where a sample is needed. The
     * reader closes the file.
     */
    RecordReader<K, V> open(InputFile file, FileSlice slice) throws IOException;

    /**
     * A format that reads the same records with a {@link ByteView} of its bytes in place of each key and value that is
     * a String or a {@code byte[]}. Makes jobs faster that pass records on unchanged. Empty if there is none.
     */
    default Optional<InputFormat<?, ?>> asViews() {
        return Optional.empty();
    }

    /** Names the format and its parameters. Client and tasks compare it, to make sure that they run the same plan. */
    String name();

    /** Whether keys say only where a record stands in its file. Folding or joining by such keys is refused. */
    default boolean keysArePositions() {
        return false;
    }
}
