package io.rondo.formats.parquet;

import com.github.luben.zstd.Zstd;
import io.rondo.formats.row.BadValue;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.compression.CompressionCodecFactory.BytesInputCompressor;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.xerial.snappy.Snappy;

/** Compresses and decompresses pages. The library's own codecs are Hadoop's. */
record PageCodec(CompressionCodecName name) implements BytesInputCompressor {
    @Override
    public BytesInput compress(BytesInput page) throws IOException {
        ByteArrayOutputStream buffer = new ByteArrayOutputStream(Math.toIntExact(page.size()));
        try (OutputStream out = name == CompressionCodecName.GZIP ? new GZIPOutputStream(buffer) : buffer) {
            page.writeAllTo(out);
        }
        byte[] bytes = buffer.toByteArray();
        return BytesInput.from(
                switch (name) {
                    case UNCOMPRESSED, GZIP -> bytes;
                    case SNAPPY -> Snappy.compress(bytes);
                    case ZSTD -> Zstd.compress(bytes);
                    default -> throw new IllegalStateException(name + " is not written");
                });
    }

    /** @param length the number of bytes that the page's header promises */
    BytesInput decompress(byte[] page, int length) throws IOException {
        if (length == 0) {
            return BytesInput.from(new byte[0]);
        }
        byte[] bytes =
                switch (name) {
                    case UNCOMPRESSED -> page;
                    case SNAPPY -> Snappy.uncompressedLength(page) == length ? Snappy.uncompress(page) : new byte[0];
                    case ZSTD -> Zstd.decompress(page, length);
                    case LZ4_RAW -> lz4().decompress(page, length);
                    case LZ4 ->
                        hasHadoopsFrames(page, length) ? unframed(page, length) : lz4().decompress(page, length);
                    case GZIP -> {
                        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(page))) {
                            yield in.readNBytes(length + 1);
                        }
                    }
                    default ->
                        throw new BadValue("the compression " + name
                                + " cannot be read. Write the file with snappy, zstd, gzip or lz4");
                };
        if (bytes.length != length) {
            throw new BadValue("a page is damaged: its length is not that in its header");
        }
        return BytesInput.from(bytes);
    }

    private static LZ4SafeDecompressor lz4() {
        return LZ4Factory.safeInstance().safeDecompressor();
    }

    /**
     * Old versions of Arrow wrote plain blocks under the same name. Those begin with literals, which read as a length
     * of 256 MiB or more.
     */
    private static boolean hasHadoopsFrames(byte[] page, int length) {
        return page.length > 2 * Integer.BYTES
                && Integer.toUnsignedLong(ByteBuffer.wrap(page).getInt()) <= length;
    }

    /** A frame has its decompressed length, and then blocks with their compressed ones. */
    private static byte[] unframed(byte[] page, int length) {
        ByteBuffer in = ByteBuffer.wrap(page);
        byte[] bytes = new byte[length];
        for (int done = 0; done < length; ) {
            for (int end = done + in.getInt(); done < end; ) {
                int block = in.getInt();
                done += lz4().decompress(page, in.position(), block, bytes, done, end - done);
                in.position(in.position() + block);
            }
        }
        return bytes;
    }

    @Override
    public CompressionCodecName getCodecName() {
        return name;
    }

    @Override
    public void release() {}
}
