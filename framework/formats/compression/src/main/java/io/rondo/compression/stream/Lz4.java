package io.rondo.compression.stream;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.compress.compressors.lz4.BlockLZ4CompressorInputStream;
import org.apache.commons.compress.compressors.lz4.FramedLZ4CompressorInputStream;

/** LZ4 frames, as the command {@code lz4} writes them, and the files of Hadoop's LZ4 codec. */
public final class Lz4 extends StreamFormat {
    public Lz4() {
        super("lz4");
    }

    @Override
    InputStream open(InputStream file) throws IOException {
        BufferedInputStream buffered = new BufferedInputStream(file);
        byte[] first = peek(buffered, 4);
        if (LegacyLz4Stream.matches(first)) {
            return new LegacyLz4Stream(buffered);
        }
        return FramedLZ4CompressorInputStream.matches(first, first.length)
                ? new FramedLZ4CompressorInputStream(buffered, true)
                : new HadoopBlockStream(buffered, BlockLZ4CompressorInputStream::new);
    }
}
