package io.rondo.formats.parquet;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.compression.CompressionCodecFactory.BytesInputCompressor;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.xerial.snappy.Snappy;

/** Compresses pages. The library's own codecs are Hadoop's. */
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

    @Override
    public CompressionCodecName getCodecName() {
        return name;
    }

    @Override
    public void release() {}
}
