package io.rondo.plan.format;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.RecordReader;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/** Reads the texts between separators, with their byte offset as key. */
public final class TextRecords extends TextFormat<Long, String> {
    private final byte[] separator;

    public TextRecords(String separator) {
        this(separator.getBytes(StandardCharsets.UTF_8), Optional.empty());
    }

    private TextRecords(byte[] separator, Optional<Charset> named) {
        super(named);
        this.separator = separator;
    }

    @Override
    TextRecords in(Optional<Charset> charset) {
        return new TextRecords(separator, charset);
    }

    @Override
    public RecordReader<Long, String> open(InputFile file, FileSlice slice) throws IOException {
        return new SeparatedReader<>(file, slice, named, separator) {
            @Override
            public Long key() {
                return position();
            }
        };
    }

    /** If two occurrences of the separator can overlap, only a reader that begins at the start knows which one counts. */
    @Override
    public boolean splittable() {
        for (int shift = 1; shift < separator.length; shift++) {
            if (Arrays.equals(separator, 0, separator.length - shift, separator, shift, separator.length)) {
                return false;
            }
        }
        return super.splittable();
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
