package io.rondo.plan.format;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.RecordReader;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Optional;

/** Reads each file as one string, with its URI as key. */
public final class TextFiles extends TextFormat<String, String> {
    public TextFiles() {
        this(Optional.empty());
    }

    TextFiles(Optional<Charset> named) {
        super(named);
    }

    @Override
    TextFiles in(Optional<Charset> charset) {
        return new TextFiles(charset);
    }

    @Override
    public RecordReader<String, String> open(InputFile file, FileSlice slice) throws IOException {
        return new SeparatedReader<>(file, slice, named, new byte[0]) {
            @Override
            public String key() {
                return slice.uri();
            }
        };
    }

    @Override
    public boolean splittable() {
        return false;
    }

    @Override
    public String name() {
        return "text-files";
    }
}
