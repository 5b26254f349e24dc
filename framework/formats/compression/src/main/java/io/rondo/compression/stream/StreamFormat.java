package io.rondo.compression.stream;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.plan.compress.BlockSource;
import io.rondo.plan.compress.Decompression;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;

/** A format whose files are read from their start to their end, by one decompressing stream. */
abstract class StreamFormat implements Decompression {
    private final String name;

    StreamFormat(String name) {
        this.name = name;
    }

    /** Wraps a compressed file into a decompressing stream, which fails if the file is damaged or cut short. */
    abstract InputStream open(InputStream file) throws IOException;

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final boolean splittable(InputFile file) {
        return false;
    }

    @Override
    public final BlockSource blocks(InputFile file, FileSlice slice) throws IOException {
        return new StreamBlocks(file, slice, this::open);
    }

    /** Returns the first bytes of a file, at most {@code count}, and leaves the stream at its start. */
    static byte[] peek(BufferedInputStream file, int count) throws IOException {
        file.mark(count);
        byte[] first = file.readNBytes(count);
        file.reset();
        return first;
    }
}
