package io.rondo.formats.parquet;

import com.github.luben.zstd.Zstd;
import io.rondo.formats.row.BadValue;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.GZIPInputStream;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;
import org.apache.parquet.format.CompressionCodec;
import org.brotli.dec.BrotliInputStream;

/**
 * The compressed bytes of a page. The library's own codecs are Hadoop's.
 *
 * @param codec null if it is unknown
 * @param length the number of bytes that the page's header promises
 */
@SuppressWarnings("ArrayRecordComponent")
record CompressedPage(CompressionCodec codec, byte[] bytes, int at, int storedLength, int length) {
    private static final int GZIP_BUFFER = 1 << 14;

    /** Refuses what shows without decompressing, so that no memory is taken for it. */
    void check() throws IOException {
        if (length == 0) {
            return;
        }
        if (codec == null || codec == CompressionCodec.LZO) {
            throw new BadValue((codec == null ? "an unknown compression" : "the compression " + codec)
                    + " cannot be read. Write the file with snappy, zstd, gzip, lz4 or brotli");
        } else if (codec == CompressionCodec.UNCOMPRESSED) {
            requireLength(storedLength);
        } else if (codec == CompressionCodec.SNAPPY) {
            requireLength(new SnappyBlock(bytes, at, at + storedLength).length());
        }
    }

    /** Call {@link #check} first. Both arrays need {@link Pages#SLACK}. */
    void decompress(byte[] target) throws IOException {
        if (length == 0) {
            return;
        }
        switch (codec) {
            case UNCOMPRESSED -> System.arraycopy(bytes, at, target, 0, length);
            case SNAPPY -> new SnappyBlock(bytes, at, at + storedLength).decompress(target);
            case ZSTD -> requireLength(Zstd.decompressByteArray(target, 0, length, bytes, at, storedLength));
            case LZ4, LZ4_RAW ->
                requireLength(
                        codec == CompressionCodec.LZ4 && hasHadoopsFrames()
                                ? unframe(target)
                                : lz4().decompress(bytes, at, storedLength, target, 0, length));
            case GZIP, BROTLI -> {
                InputStream stored = new ByteArrayInputStream(bytes, at, storedLength);
                try (InputStream in = codec == CompressionCodec.GZIP
                        ? new GZIPInputStream(stored, GZIP_BUFFER)
                        : Brotli.open(stored)) {
                    requireLength(in.readNBytes(target, 0, length) + (in.read() < 0 ? 0L : 1L));
                }
            }
            default -> throw new IllegalStateException(codec + " has not been checked");
        }
    }

    /** A class of its own, so that the library is loaded only for such a page. */
    private static final class Brotli {
        static InputStream open(InputStream stored) throws IOException {
            return new BrotliInputStream(stored);
        }
    }

    private void requireLength(long actual) throws IOException {
        if (actual != length) {
            throw new IOException("its length is not that in its header");
        }
    }

    private static LZ4SafeDecompressor lz4() {
        return LZ4Factory.safeInstance().safeDecompressor();
    }

    /**
     * Old versions of Arrow wrote plain blocks under the same name. Those begin with literals, which read as a length
     * of 256 MiB or more.
     */
    private boolean hasHadoopsFrames() {
        return storedLength > 2 * Integer.BYTES
                && Integer.toUnsignedLong(ByteBuffer.wrap(bytes).getInt(at)) <= length;
    }

    /** A frame has its decompressed length, and then blocks with their compressed ones. */
    private int unframe(byte[] target) {
        ByteBuffer in = ByteBuffer.wrap(bytes, at, storedLength);
        int done = 0;
        while (done < length) {
            for (int end = done + in.getInt(); done < end; ) {
                int block = in.getInt();
                int start = in.position();
                in.position(start + block);
                done += lz4().decompress(bytes, start, block, target, done, end - done);
            }
        }
        return done;
    }
}
