package io.rondo.compression.stream;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Decompresses zlib streams that follow each other. {@link java.util.zip.InflaterInputStream} stops after the first.
 */
final class ZlibStreams extends ArrayInputStream {
    private final InputStream file;
    private final Inflater inflater = new Inflater();
    private final byte[] buffer = new byte[64 << 10];
    private int filled;

    ZlibStreams(InputStream file) {
        this.file = file;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        try {
            while (true) {
                int read = inflater.inflate(target, offset, length);
                if (read > 0) {
                    return read;
                }
                if (inflater.needsDictionary()) {
                    throw new IOException("it needs a preset dictionary, which is not supported");
                }
                if (inflater.finished()) {
                    int left = inflater.getRemaining();
                    if (left == 0 && !fill()) {
                        return -1;
                    }
                    inflater.reset();
                    inflater.setInput(buffer, left == 0 ? 0 : filled - left, left == 0 ? filled : left);
                } else if (!fill()) {
                    throw new EOFException("the file ends inside a stream");
                } else {
                    inflater.setInput(buffer, 0, filled);
                }
            }
        } catch (DataFormatException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private boolean fill() throws IOException {
        filled = file.read(buffer, 0, buffer.length);
        return filled > 0;
    }

    @Override
    public void close() {
        inflater.end();
    }
}
