package io.rondo.plan.format;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.RecordReader;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Optional;

/** Reads lines {@code key TAB value}, split at the first tab. A line without a tab is a key with an empty value. */
public final class KeyValueLines extends TextFormat<String, String> {
    public KeyValueLines() {
        this(Optional.empty());
    }

    KeyValueLines(Optional<Charset> named) {
        super(named);
    }

    @Override
    KeyValueLines in(Optional<Charset> charset) {
        return new KeyValueLines(charset);
    }

    @Override
    public RecordReader<String, String> open(InputFile file, FileSlice slice) throws IOException {
        return new LineReader<>(file, slice, named) {
            @Override
            public String key() {
                return lines.text(lines.start(), lines.firstField());
            }

            @Override
            public String value() {
                return lines.text(lines.restStart(), lines.restLength());
            }
        };
    }

    @Override
    public Optional<InputFormat<?, ?>> asViews() {
        return Optional.of(new KeyValueViews(named));
    }

    @Override
    public String name() {
        return "key-value-lines";
    }
}
