package io.rondo.compression.stream;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.compress.compressors.snappy.FramedSnappyCompressorInputStream;
import org.apache.commons.compress.compressors.snappy.SnappyCompressorInputStream;

/** Snappy frames, and the files of Hadoop's Snappy codec, which have the same suffix. */
public final class Snappy extends StreamFormat {
    public Snappy() {
        super("snappy");
    }

    @Override
    InputStream open(InputStream file) throws IOException {
        BufferedInputStream buffered = new BufferedInputStream(file);
        byte[] first = peek(buffered, 10);
        return FramedSnappyCompressorInputStream.matches(first, first.length)
                ? new FramedSnappyCompressorInputStream(buffered)
                : new HadoopBlockStream(buffered, SnappyCompressorInputStream::new);
    }
}
