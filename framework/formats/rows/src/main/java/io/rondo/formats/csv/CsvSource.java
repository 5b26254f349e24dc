package io.rondo.formats.csv;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.FileStreams;
import io.rondo.plan.compress.Compressions;
import io.rondo.plan.compress.DecompressedSlice;
import io.rondo.plan.compress.Decompression;
import io.rondo.plan.compress.UnreadableInput;
import io.rondo.plan.format.RecodedText;
import io.rondo.plan.format.TextCharset;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * Opens the text of a file: decompressed, in a character set that extends ASCII, and with line feeds. It begins with
 * the file's head, in which each slice finds the dialect, and then moves to the slice's rows.
 */
final class CsvSource implements Closeable {
    private final InputFile file;
    private final FileSlice slice;
    private final Optional<Decompression> compression;

    /** Null if the file is not compressed. */
    private DecompressedSlice decompressed;

    private CsvText text;
    private CsvCharset charset;
    private boolean recoded;
    private boolean returnsEndLines;

    /** Whether the first slice reads all rows, and the others none. */
    private boolean whole;

    CsvSource(InputFile file, FileSlice slice) throws IOException {
        this.file = file;
        this.slice = slice;
        // A file is cut into slices only after its first bytes were looked at.
        boolean uncut = slice.start() == 0 && slice.length() >= slice.fileLength();
        compression = uncut ? Compressions.of(file, slice) : Compressions.declared(slice);
    }

    /** Opens the text at the start of the file. */
    CsvText head(CsvOptions options) throws IOException {
        InputStream in = compression.isEmpty()
                ? FileStreams.range(file, 0, slice.fileLength())
                : decompress(slice.start() == 0 ? slice : firstByte());
        byte[] first = peek(in);
        if (compression.isPresent()) {
            requireText(first);
        }
        // A NUL is text if it is the delimiter.
        charset = new CsvCharset(
                slice.uri(),
                options.delimiter() == 0
                        ? TextCharset.of(slice.uri(), options.charset(), first)
                        : TextCharset.ofRows(slice.uri(), options.charset(), first));
        recoded = !charset.ofFile().equals(charset.ofText());
        if (recoded) {
            in = new BufferedInputStream(new RecodedText(slice.uri(), in::read, charset.ofFile()));
            first = peek(in);
        }
        returnsEndLines = ReturnsAsFeeds.areNeeded(first, options);
        in = returnsEndLines ? new ReturnsAsFeeds(in) : in;
        text = new CsvText(RewrittenText.of(in, options, charset.ofText()), 0, Math.max(1024, first.length + 1));
        return text;
    }

    private FileSlice firstByte() {
        return new FileSlice(
                slice.uri(), slice.identity(), 0, 1, slice.fileLength(), slice.hosts(), slice.compression());
    }

    private static byte[] peek(InputStream in) throws IOException {
        in.mark(CsvText.SAMPLE_BYTES);
        byte[] first = in.readNBytes(CsvText.SAMPLE_BYTES);
        in.reset();
        return first;
    }

    /** What was compressed may be an archive, or a file that was compressed before. */
    private void requireText(byte[] first) throws IOException {
        Optional<Decompression> inner = slice.compression().isPresent()
                ? Optional.empty()
                : Compressions.ofHead(slice.uri(), first, first.length);
        if (inner.isPresent()) {
            throw new UnreadableInput("The file " + slice.uri() + " is compressed twice: it holds "
                    + inner.get().name() + " data. Decompress it once first.");
        }
    }

    private InputStream decompress(FileSlice from) throws IOException {
        close();
        decompressed = new DecompressedSlice(compression.orElseThrow(), file, from);
        return FileStreams.range(decompressed, firstPosition(), Long.MAX_VALUE);
    }

    private long firstPosition() {
        return Math.max(0, decompressed.firstLine() - 1);
    }

    /**
     * Moves from the head to the rows of the slice. Returns a text that begins with the first of them, or null if
     * there is none.
     */
    CsvText rows(CsvDialect dialect) throws IOException {
        // A later slice of a compressed file knows neither its position in the text nor the lines before it.
        whole = dialect.options().multiline()
                || dialect.options().rewritesText()
                || recoded
                || returnsEndLines
                || (compression.isPresent() && dialect.needsEarlierLines());
        int window = compression.isPresent() || whole
                ? CsvText.WINDOW
                : (int) Math.min(CsvText.WINDOW, slice.length() + 4096);
        if (slice.start() == 0) {
            text.dropBefore((int) (dialect.firstRow() - text.position(0)));
            text.widen(window);
            return text;
        } else if (whole) {
            return null;
        } else if (compression.isPresent()) {
            text = new CsvText(decompress(slice), firstPosition(), window);
            return text.dropLine(Long.MAX_VALUE) ? text : null;
        }
        long start = RowStarts.first(file, slice, dialect.syntax(), dialect.firstRow());
        text = new CsvText(FileStreams.range(file, start, slice.fileLength()), start, window);
        return text;
    }

    /** Whether a row that begins at an index of the text belongs to the slice, as far as is known by now. */
    boolean owns(int index) {
        return whole
                || text.position(index) < (decompressed == null ? slice.start() + slice.length() : decompressed.end());
    }

    /** Whether some slice of this file, however it is cut, might take the rest of a quoted field for a row. */
    boolean mayBeCutWithinRows() throws IOException {
        return !whole && compression.isPresent() && compression.get().splittable(file);
    }

    /** The position of a byte of the text for messages and progress. */
    long offset(int index) {
        long offset = decompressed == null ? text.position(index) : decompressed.compressedPosition();
        return whole ? Math.min(offset, slice.length()) : offset;
    }

    CsvCharset charset() {
        return charset;
    }

    boolean returnsEndLines() {
        return returnsEndLines;
    }

    @Override
    public void close() throws IOException {
        DecompressedSlice open = decompressed;
        decompressed = null;
        if (open != null) {
            open.close();
        }
    }
}
