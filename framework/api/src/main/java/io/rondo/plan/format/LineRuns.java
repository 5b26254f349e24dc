package io.rondo.plan.format;

import io.rondo.api.codec.ByteView;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.plan.bytes.Utf8;
import java.io.IOException;

/**
 * Reads the lines of a slice many at a time, for formats that find the line ends themselves. A value is a view of one
 * or more whole lines with their line ends, which only the file's last line may lack. Its key is the position of its
 * first byte. A CR alone ends no line.
 */
public final class LineRuns extends LineReader<Long, ByteView> {
    private final ByteView view = new ByteView();

    public LineRuns(InputFile file, FileSlice slice) throws IOException {
        super(file, slice, LineEnds.WITH_LF);
    }

    @Override
    public Long key() {
        return lines.textOffset();
    }

    @Override
    public ByteView value() {
        return view.set(lines.bytes(), lines.start(), lines.passBufferedLines() - lines.start());
    }

    /** Whether the current value is valid UTF-8. */
    public boolean isUtf8(ByteView run) {
        return lines.isAscii() || Utf8.isValid(run.bytes, run.offset, run.offset + run.length);
    }
}
