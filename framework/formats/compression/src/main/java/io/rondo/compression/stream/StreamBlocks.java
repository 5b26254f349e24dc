package io.rondo.compression.stream;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.plan.compress.BlockSource;
import io.rondo.plan.compress.CompressedBytes;
import java.io.IOException;
import java.io.InputStream;

/** Reads a whole file as one block, through a decompressing stream. Slices that start later have no block. */
final class StreamBlocks implements BlockSource {
    private final CompressedBytes in;
    private final Decoder decoder;
    private final boolean first;
    private final FileStream file;
    private InputStream stream;

    /** Wraps a compressed stream into a decompressing one. */
    interface Decoder {
        /** @param file supports mark and reset for the first bytes */
        InputStream over(InputStream file) throws IOException;
    }

    StreamBlocks(InputFile file, FileSlice slice, Decoder decoder) throws IOException {
        this.in = new CompressedBytes(slice.uri(), file, 0);
        this.decoder = decoder;
        this.first = slice.start() == 0;
        this.file = new FileStream(in.stream(Long.MAX_VALUE));
        if (first && in.atEnd()) {
            throw in.corrupt("it is empty");
        }
    }

    @Override
    public long nextBlock() throws IOException {
        if (!first || stream != null) {
            return -1;
        }
        stream = decoded(() -> decoder.over(file));
        return 0;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        return decoded(() -> stream.read(target, offset, length));
    }

    private interface Action<T> {
        T run() throws IOException;
    }

    /** Decoders throw all kinds of exceptions for damaged data. Failures to read the file are passed on as they are. */
    private <T> T decoded(Action<T> action) throws IOException {
        try {
            return action.run();
        } catch (IOException | RuntimeException e) {
            if (file.failure != null) {
                throw file.failure;
            }
            throw in.corrupt("the data is damaged or cut short (" + e.getMessage() + ")", e);
        }
    }

    @Override
    public long position() {
        return in.position();
    }

    @Override
    public void close() throws IOException {
        if (stream != null) {
            stream.close();
        }
    }

    /** Remembers a failure to read the file. */
    private static final class FileStream extends ArrayInputStream {
        private final InputStream file;
        private IOException failure;

        FileStream(InputStream file) {
            this.file = file;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            try {
                return length == 0 ? 0 : file.read(target, offset, length);
            } catch (IOException e) {
                failure = e;
                throw e;
            }
        }
    }
}
