package io.rondo.compression.stream;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.apache.commons.compress.compressors.lz4.BlockLZ4CompressorInputStream;
import org.apache.commons.compress.compressors.lz4.FramedLZ4CompressorInputStream;

/** LZ4 frames, as the command {@code lz4} writes them, and the files of Hadoop's LZ4 codec. */
public final class Lz4 extends StreamFormat {
    /** Begins a frame of other programs' data, with any last four bits. Its length follows. */
    private static final int SKIPPABLE = 0x184D2A50;

    public Lz4() {
        super("lz4");
    }

    @Override
    InputStream open(InputStream file) throws IOException {
        BufferedInputStream buffered = new BufferedInputStream(file);
        byte[] first = peek(buffered, 4);
        while (isSkippable(first)) { // the library skips only those behind the first frame
            ByteBuffer header = ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN);
            new DataInputStream(buffered).readFully(header.array());
            buffered.skipNBytes(Integer.toUnsignedLong(header.getInt(4)));
            first = peek(buffered, 4);
        }
        if (LegacyLz4Stream.matches(first)) {
            return new LegacyLz4Stream(buffered);
        }
        return FramedLZ4CompressorInputStream.matches(first, first.length)
                ? new Frames(buffered)
                : new HadoopBlockStream(buffered, BlockLZ4CompressorInputStream::new);
    }

    /** The library reports an end if the file is cut right behind a block's length, and fails only when asked again. */
    private static final class Frames extends FramedLZ4CompressorInputStream {
        Frames(InputStream file) throws IOException {
            super(file, true);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int read = super.read(target, offset, length);
            return read < 0 ? super.read(target, offset, length) : read;
        }
    }

    private static boolean isSkippable(byte[] first) {
        return first.length == 4
                && (ByteBuffer.wrap(first).order(ByteOrder.LITTLE_ENDIAN).getInt() & ~0xf) == SKIPPABLE;
    }
}
