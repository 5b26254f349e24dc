package io.rondo.plan.compress;

import io.rondo.api.io.OutputFile;
import io.rondo.api.io.OutputFormat;
import io.rondo.api.io.RecordWriter;
import io.rondo.plan.pieces.FilePieces;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Compresses the files of another format.
 *
 * @param compression the name of the compression; {@code none} leaves files uncompressed whatever the settings say
 */
public record CompressedOutput<K, V>(OutputFormat<K, V> format, String compression) implements FilePieces.Format<K, V> {
    /** Refuses unknown compressions, like {@link Compressions#named}. */
    public CompressedOutput {
        Compressions.named(compression);
    }

    /** Applies the setting {@code rondo.output-compression} to a format, if the format allows it. */
    public static <K, V> OutputFormat<K, V> bySetting(OutputFormat<K, V> format, String compression) {
        return format.text() && !compression.equals("none") ? new CompressedOutput<>(format, compression) : format;
    }

    @Override
    public RecordWriter<K, V> open(OutputFile file) throws IOException {
        return compressing(file, format::open);
    }

    /** The pieces are compressed when they are joined, since some readers stop at the end of a file's first compressed stream. */
    @Override
    public Optional<FilePieces<K, V>> pieces() {
        return FilePieces.of(format).map(plain -> new FilePieces<>() {
            @Override
            public RecordWriter<K, V> open(OutputFile piece, OutputStream notes) throws IOException {
                return plain.open(piece, notes);
            }

            @Override
            public OutputFile join(OutputFile file, Supplier<byte[]> notes) throws IOException {
                return compressing(file, compressed -> plain.join(compressed, notes));
            }
        });
    }

    private interface Opening<W> {
        W open(OutputFile file) throws IOException;
    }

    private <W> W compressing(OutputFile file, Opening<W> writer) throws IOException {
        Optional<Compression> found = Compressions.named(compression);
        if (found.isEmpty()) {
            return writer.open(file);
        }
        OutputFile compressed =
                found.get() instanceof Gzip gzip ? gzip.compress(file) : new WriteBehind(found.get(), file);
        try {
            return writer.open(compressed);
        } catch (IOException | RuntimeException | Error e) {
            close(compressed, e);
            throw e;
        }
    }

    /** Closes the stream after a failure, since it may hold memory outside the heap. */
    private static void close(OutputFile compressed, Throwable failure) {
        try {
            compressed.close();
        } catch (IOException | RuntimeException e) {
            failure.addSuppressed(e);
        }
    }

    @Override
    public boolean takesViews() {
        return format.takesViews();
    }

    @Override
    public String name() {
        return format.name() + "-" + compression;
    }

    @Override
    public String suffix() {
        return format.suffix()
                + Compressions.named(compression).map(Compression::suffix).orElse("");
    }

    @Override
    public OutputFormat<K, V> withoutColumns(List<String> columns) {
        return new CompressedOutput<>(format.withoutColumns(columns), compression);
    }

    @Override
    public OutputFormat<K, V> addingColumns() {
        return new CompressedOutput<>(format.addingColumns(), compression);
    }

    @Override
    public OutputFormat<K, V> forValues(Class<?> valueType) {
        return new CompressedOutput<>(format.forValues(valueType), compression);
    }
}
