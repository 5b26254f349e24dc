package io.rondo.plan.format;

import io.rondo.api.codec.ByteView;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Optional;

/** Reads lines as views of the buffer, with their byte offset as key. No object is created for a line. */
public final class ByteLines extends TextFormat<Long, ByteView> {
    public ByteLines() {
        this(Optional.empty());
    }

    ByteLines(Optional<Charset> named) {
        super(named);
    }

    @Override
    ByteLines in(Optional<Charset> charset) {
        return new ByteLines(charset);
    }

    @Override
    public LineReader<Long, ByteView> open(InputFile file, FileSlice slice) throws IOException {
        return new LineReader<>(file, slice, named) {
            private final ByteView view = new ByteView();

            @Override
            public Long key() {
                return lines.offset();
            }

            @Override
            public ByteView value() {
                return view.set(lines.bytes(), lines.start(), lines.length());
            }
        };
    }

    @Override
    public Optional<InputFormat<?, ?>> asViews() {
        return Optional.of(this);
    }

    @Override
    public String name() {
        return "byte-lines";
    }

    @Override
    public boolean keysArePositions() {
        return true;
    }
}
