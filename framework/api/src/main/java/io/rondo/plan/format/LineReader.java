package io.rondo.plan.format;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.RecordReader;
import io.rondo.plan.compress.Compressions;
import io.rondo.plan.compress.DecompressedSlice;
import io.rondo.plan.compress.Decompression;
import io.rondo.plan.compress.UnreadableInput;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Optional;

/**
 * Reads lines as records; subclasses make key and value. The key of a line in a compressed file is its position in
 * {@link DecompressedSlice}, and {@link #offset} is the position in the compressed file.
 */
public abstract class LineReader<K, V> implements RecordReader<K, V> {
    final LineScanner lines;
    private final DecompressedSlice compressed;

    /** Where {@link #offset} ends, since recoded text can be longer than its file. */
    private long lastOffset = Long.MAX_VALUE;

    /** @param named the character set that the job names */
    LineReader(InputFile file, FileSlice slice, Optional<Charset> named) throws IOException {
        this(file, slice, LineEnds.ANY);
        try {
            lastOffset = lines.recodes(named) ? slice.start() + slice.length() : lastOffset;
        } catch (IOException e) {
            try (compressed) {
                throw e;
            }
        }
    }

    /** Takes the bytes for UTF-8. */
    LineReader(InputFile file, FileSlice slice, LineEnds ends) throws IOException {
        Optional<Decompression> compression = Compressions.declared(slice);
        boolean named = slice.compression().isPresent();
        LineScanner plain = null;
        if (compression.isEmpty()) {
            plain = new LineScanner(file, slice, ends);
            // A file is cut into slices only after its first bytes were looked at.
            boolean whole = slice.start() == 0 && slice.length() >= slice.fileLength();
            compression = whole && !named ? plain.compression(slice.uri()) : Optional.empty();
        }
        compressed = compression.isPresent() ? new DecompressedSlice(compression.get(), file, slice) : null;
        lines = compressed == null ? plain : new LineScanner(compressed, slice, ends);
        if (compressed != null && slice.start() == 0 && !named) {
            requireLinesWithin(slice.uri());
        }
    }

    /** What was compressed may be an archive, or a file that was compressed before. */
    private void requireLinesWithin(String uri) throws IOException {
        try {
            Optional<Decompression> inner = lines.compression(uri);
            if (inner.isPresent()) {
                throw new UnreadableInput("The file " + uri + " is compressed twice: it holds "
                        + inner.get().name() + " data. Decompress it once first.");
            }
        } catch (IOException e) {
            try (compressed) {
                throw e;
            }
        }
    }

    /** Whether the file is compressed. */
    public final boolean decompresses() {
        return compressed != null;
    }

    @Override
    public final boolean next() throws IOException {
        return lines.next();
    }

    @Override
    public final long offset() {
        return compressed == null ? Math.min(lines.offset(), lastOffset) : compressed.compressedPosition();
    }

    @Override
    public final void close() throws IOException {
        lines.close();
    }
}
