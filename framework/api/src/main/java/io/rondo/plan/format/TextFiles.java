package io.rondo.plan.format;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.RecordReader;
import java.io.IOException;

/** Reads each file as one string, with its URI as key. */
public final class TextFiles implements InputFormat<String, String> {
    @Override
    public RecordReader<String, String> open(InputFile file, FileSlice slice) throws IOException {
        return new SeparatedReader<>(file, slice, new byte[0]) {
            @Override
            public String key() {
                return slice.uri();
            }
        };
    }

    @Override
    public boolean decompresses() {
        return true;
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
