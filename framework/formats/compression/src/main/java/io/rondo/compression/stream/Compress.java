package io.rondo.compression.stream;

import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.compress.compressors.z.ZCompressorInputStream;

/** The format of the Unix command compress, with the suffix {@code .Z}. */
public final class Compress extends StreamFormat {
    public Compress() {
        super("compress");
    }

    @Override
    InputStream open(InputStream file) throws IOException {
        return new ZCompressorInputStream(file);
    }
}
