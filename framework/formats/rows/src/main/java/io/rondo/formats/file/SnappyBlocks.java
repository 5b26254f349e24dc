package io.rondo.formats.file;

import io.rondo.plan.bytes.ByteOutput;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import org.apache.commons.compress.compressors.snappy.SnappyCompressorInputStream;
import org.apache.commons.compress.compressors.snappy.SnappyCompressorOutputStream;
import org.xerial.snappy.Snappy;
import org.xerial.snappy.SnappyError;

/**
 * Compresses and decompresses blocks of Snappy. Slower Java code stands in where the native library cannot be loaded, as
 * with musl on ARM or a temporary directory that is mounted {@code noexec}.
 */
public final class SnappyBlocks {
    private static final boolean NATIVE = loadsLibrary();

    /** Snappy's compressors work on fragments of this size, so no copy reaches back further. */
    private static final int WINDOW = 64 << 10;

    private SnappyBlocks() {}

    private static boolean loadsLibrary() {
        try {
            return Snappy.maxCompressedLength(0) > 0;
        } catch (LinkageError | SnappyError e) {
            return false;
        }
    }

    /** Appends the compressed bytes to {@code out}. */
    public static void compress(byte[] plain, int offset, int length, ByteOutput out) throws IOException {
        if (NATIVE) {
            out.ensure(Snappy.maxCompressedLength(length));
            out.position += Snappy.compress(plain, offset, length, out.bytes, out.position);
            return;
        }
        var block = new ByteArrayOutputStream();
        var parameters = SnappyCompressorOutputStream.createParameterBuilder(
                        SnappyCompressorInputStream.DEFAULT_BLOCK_SIZE)
                .tunedForSpeed()
                .withMaxNumberOfCandidates(1);
        try (var compressor = new SnappyCompressorOutputStream(block, length, parameters.build())) {
            compressor.write(plain, offset, length);
        }
        out.write(block.toByteArray(), 0, block.size());
    }

    /** Returns the number of bytes that a block says it has. */
    public static long plainLength(byte[] block, int length) throws IOException {
        return Integer.toUnsignedLong(
                NATIVE
                        ? Snappy.uncompressedLength(block, 0, length)
                        : open(block, length).getSize());
    }

    /** @param plain has room for {@link #plainLength} bytes */
    public static void decompress(byte[] block, int length, byte[] plain) throws IOException {
        if (NATIVE) {
            Snappy.uncompress(block, 0, length, plain, 0);
            return;
        }
        try (var in = open(block, length)) {
            new DataInputStream(in).readFully(plain, 0, in.getSize());
        }
    }

    private static SnappyCompressorInputStream open(byte[] block, int length) throws IOException {
        return new SnappyCompressorInputStream(new ByteArrayInputStream(block, 0, length), WINDOW);
    }
}
