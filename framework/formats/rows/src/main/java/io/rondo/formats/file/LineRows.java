package io.rondo.formats.file;

import io.rondo.api.codec.ByteView;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.plan.format.ByteLines;
import io.rondo.plan.format.LineReader;
import java.io.IOException;

/**
 * The base of readers that make records of lines. The engine's lines know slices, compressed files and byte order
 * marks.
 */
public abstract class LineRows<R> implements SliceReader<Long, R> {
    private final LineReader<Long, ByteView> lines;
    private final boolean fromStart;
    private long linesRead;
    private long firstLine;
    private long position;
    private long offset;
    private R row;

    protected LineRows(InputFile file, FileSlice slice) throws IOException {
        lines = new ByteLines().open(file, slice);
        fromStart = slice.start() == 0;
    }

    /** The record that begins with a line; null if the line has none. */
    protected abstract R parse(ByteView line) throws IOException;

    /** Reads one more line of the current record; null at the end. */
    protected final ByteView nextLine() throws IOException {
        linesRead++;
        return lines.next() ? lines.value() : null;
    }

    /** The position of the last line that was read, in the decompressed bytes. */
    protected final long linePosition() {
        return lines.key();
    }

    @Override
    public final boolean next() throws IOException {
        do {
            firstLine = linesRead + 1;
            ByteView line = nextLine();
            if (line == null) {
                return false;
            }
            position = linePosition();
            offset = lines.offset();
            row = parse(line);
        } while (row == null);
        return true;
    }

    @Override
    public final Long key() {
        return position;
    }

    @Override
    public final R value() {
        return row;
    }

    @Override
    public final long offset() {
        return offset;
    }

    @Override
    public final String place() {
        return fromStart ? "line " + firstLine : "byte " + offset;
    }

    @Override
    public final void close() throws IOException {
        lines.close();
    }
}
