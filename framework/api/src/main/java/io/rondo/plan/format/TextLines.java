package io.rondo.plan.format;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.RecordReader;
import io.rondo.plan.bytes.Utf8;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Optional;

/** Reads lines as strings, with their byte offset as key. Bytes that are not UTF-8 are preserved, see {@link Utf8}. */
public final class TextLines extends TextFormat<Long, String> {
    public TextLines() {
        this(Optional.empty());
    }

    TextLines(Optional<Charset> named) {
        super(named);
    }

    @Override
    TextLines in(Optional<Charset> charset) {
        return new TextLines(charset);
    }

    @Override
    public RecordReader<Long, String> open(InputFile file, FileSlice slice) throws IOException {
        return new LineReader<>(file, slice, named) {
            @Override
            public Long key() {
                return lines.offset();
            }

            @Override
            public String value() {
                return lines.text(lines.start(), lines.length());
            }
        };
    }

    @Override
    public Optional<InputFormat<?, ?>> asViews() {
        return Optional.of(new ByteLines(named));
    }

    @Override
    public String name() {
        return "text-lines";
    }

    @Override
    public boolean keysArePositions() {
        return true;
    }
}
