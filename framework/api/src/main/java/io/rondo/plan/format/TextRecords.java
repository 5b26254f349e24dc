package io.rondo.plan.format;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.RecordReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/** Reads the texts between separators, with their byte offset as key. */
public final class TextRecords implements InputFormat<Long, String> {
    private final byte[] separator;

    public TextRecords(String separator) {
        this.separator = separator.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public RecordReader<Long, String> open(InputFile file, FileSlice slice) throws IOException {
        return new SeparatedReader<>(file, slice, separator) {
            @Override
            public Long key() {
                return position();
            }
        };
    }

    @Override
    public boolean decompresses() {
        return true;
    }

    /** If two occurrences of the separator can overlap, only a reader that begins at the start knows which one counts. */
    @Override
    public boolean splittable() {
        for (int shift = 1; shift < separator.length; shift++) {
            if (Arrays.equals(separator, 0, separator.length - shift, separator, shift, separator.length)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public String name() {
        return "text-records-" + HexFormat.of().formatHex(separator);
    }

    @Override
    public boolean keysArePositions() {
        return true;
    }
}
