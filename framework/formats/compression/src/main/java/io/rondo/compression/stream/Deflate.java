package io.rondo.compression.stream;

import java.io.InputStream;

/** The format of {@code .deflate} files, which Hadoop writes by default: zlib data (RFC 1950). */
public final class Deflate extends StreamFormat {
    public Deflate() {
        super("deflate");
    }

    @Override
    InputStream open(InputStream file) {
        return new ZlibStreams(file);
    }
}
