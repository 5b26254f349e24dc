package io.rondo.compression.stream;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/**
 * Reads the files that Hadoop's codecs for Snappy and LZ4 write (its {@code BlockCompressorStream}). A file is a
 * sequence of blocks. Each begins with its decompressed length, and has one or more parts, each with its compressed
 * length; lengths have four bytes, highest first.
 */
final class HadoopBlockStream extends ArrayInputStream {
    private static final int MAX_LENGTH = 1 << 30;

    private final DataInputStream file;
    private final Decoder decoder;
    private int leftInBlock;
    private InputStream part = InputStream.nullInputStream();

    /** Decompresses one part. */
    interface Decoder {
        InputStream over(InputStream part) throws IOException;
    }

    HadoopBlockStream(InputStream file, Decoder decoder) {
        this.file = new DataInputStream(file);
        this.decoder = decoder;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        while (true) {
            int read = part.read(target, offset, length);
            if (read >= 0) {
                leftInBlock -= read;
                if (leftInBlock < 0) {
                    throw new IOException("a block is longer than its length says");
                }
                return read;
            }
            while (leftInBlock == 0) {
                int first = file.read();
                if (first < 0) {
                    return -1;
                }
                leftInBlock = length(first << 24
                        | file.readUnsignedByte() << 16
                        | file.readUnsignedByte() << 8
                        | file.readUnsignedByte());
            }
            nextPart();
        }
    }

    private void nextPart() throws IOException {
        int length = length(file.readInt());
        byte[] compressed = file.readNBytes(length);
        if (compressed.length < length) {
            throw new EOFException("the file ends inside a block");
        }
        part = decoder.over(new ByteArrayInputStream(compressed));
    }

    private static int length(int length) throws IOException {
        if (length < 0 || length > MAX_LENGTH) {
            throw new IOException("a block has the length " + length);
        }
        return length;
    }
}
