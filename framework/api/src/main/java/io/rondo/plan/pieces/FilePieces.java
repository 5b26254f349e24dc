package io.rondo.plan.pieces;

import io.rondo.api.io.OutputFile;
import io.rondo.api.io.OutputFormat;
import io.rondo.api.io.RecordWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Lets each task encode its own piece of a single file. The file is a head, the bytes of all pieces in their order, and a tail, which
 * is made of the notes of all pieces.
 */
public interface FilePieces<K, V> {
    /** An output format that may have pieces. */
    interface Format<K, V> extends OutputFormat<K, V> {
        Optional<FilePieces<K, V>> pieces();
    }

    static <K, V> Optional<FilePieces<K, V>> of(OutputFormat<K, V> format) {
        return format instanceof Format<K, V> pieced ? pieced.pieces() : Optional.empty();
    }

    /** Begins a piece. The writer closes it. */
    RecordWriter<K, V> open(OutputFile piece, OutputStream notes) throws IOException;

    /**
     * Begins the file, and returns where its pieces are to be written. Closing that writes the tail, and closes the file.
     *
     * @param notes gives those of all pieces, one after the other
     */
    OutputFile join(OutputFile file, Supplier<byte[]> notes) throws IOException;
}
