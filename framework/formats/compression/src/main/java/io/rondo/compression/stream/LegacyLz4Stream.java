package io.rondo.compression.stream;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.apache.commons.compress.compressors.lz4.BlockLZ4CompressorInputStream;

/** Reads what {@code lz4 -l} writes: a mark, and blocks with their compressed length before them, lowest byte first. */
final class LegacyLz4Stream extends ArrayInputStream {
    private static final byte[] MARK = {0x02, 0x21, 0x4c, 0x18};

    /** A block holds 8 MiB, which grow a little if they cannot be compressed. */
    private static final int MAX_LENGTH = 9 << 20;

    private final InputStream file;
    private InputStream block = InputStream.nullInputStream();

    LegacyLz4Stream(InputStream file) {
        this.file = file;
    }

    static boolean matches(byte[] first) {
        return Arrays.equals(first, MARK);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        while (true) {
            int read = block.read(target, offset, length);
            if (read >= 0) {
                return read;
            }
            byte[] header = file.readNBytes(MARK.length);
            if (header.length == 0) {
                return -1;
            }
            if (!matches(header)) { // files may be concatenated
                nextBlock(header);
            }
        }
    }

    private void nextBlock(byte[] header) throws IOException {
        if (header.length < MARK.length) {
            throw new EOFException("the file ends inside the length of a block");
        }
        int length = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN).getInt();
        if (length <= 0 || length > MAX_LENGTH) {
            throw new IOException("a block has the length " + length);
        }
        byte[] compressed = file.readNBytes(length);
        if (compressed.length < length) {
            throw new EOFException("the file ends inside a block");
        }
        block = new BlockLZ4CompressorInputStream(new ByteArrayInputStream(compressed));
    }
}
