package io.rondo.formats.parquet.write;

import com.github.luben.zstd.Zstd;
import io.rondo.plan.bytes.ByteOutput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.GZIPOutputStream;
import org.xerial.snappy.Snappy;

/** Compresses the pages of one file. Once it {@linkplain #allowsThreads allows threads}, several may call it at once. */
final class PageCompressor {
    private static final int UNCOMPRESSED = 0;
    private static final int SNAPPY = 1;
    private static final int GZIP = 2;
    private static final int ZSTD = 6;

    /** Snappy's tag for a literal whose length, less one, is in the next byte. */
    private static final int SHORT_LITERAL = 60 << 2;
    /** The same for a length in the next two bytes. */
    private static final int LONG_LITERAL = 61 << 2;
    /** Pages up to this size become one literal, so that a small result does not wait for the native library. */
    private static final int MAX_LITERAL = 256;
    /** So do the first pages, while they have no more bytes than this in all. */
    private static final int FIRST_LITERALS = 8 << 10;

    /** Its number in files. */
    final int codec;

    final PageStore store = new PageStore();

    private final Map<Thread, Buffers> buffers = new ConcurrentHashMap<>();

    /** Counted only up to {@link #FIRST_LITERALS}. */
    private long plainBytes;

    private record Buffers(PageBuffer page, PageBuffer compressed) {}

    PageCompressor(String compression) {
        codec = codecOf(compression);
    }

    static int codecOf(String compression) {
        return switch (compression) {
            case "none" -> UNCOMPRESSED;
            case "snappy" -> SNAPPY;
            case "gzip" -> GZIP;
            case "zstd" -> ZSTD;
            default -> throw new IllegalArgumentException("Parquet has no compression called " + compression + ".");
        };
    }

    /** Whether a page's bytes no longer depend on the pages before it. */
    boolean allowsThreads() {
        return codec != SNAPPY || plainBytes > FIRST_LITERALS;
    }

    private Buffers ofThread() {
        return buffers.computeIfAbsent(
                Thread.currentThread(), thread -> new Buffers(new PageBuffer(), new PageBuffer()));
    }

    /** An empty buffer for the next page. */
    ByteOutput emptyPage() {
        PageBuffer page = ofThread().page();
        page.clear();
        return page;
    }

    /** Returns the parts of the compressed page, which are valid until the {@link #store} is cleared. */
    List<ByteBuffer> compress(ByteOutput plain) throws IOException {
        return switch (codec) {
            case SNAPPY -> snappy(plain.bytes, plain.position);
            case GZIP -> List.of(ByteBuffer.wrap(gzip(plain.bytes, plain.position)));
            case ZSTD -> List.of(ByteBuffer.wrap(zstd(plain.bytes, plain.position)));
            default -> store.keep(plain.bytes, plain.position);
        };
    }

    private List<ByteBuffer> snappy(byte[] bytes, int length) throws IOException {
        PageBuffer compressed = ofThread().compressed();
        if (!allowsThreads()) {
            plainBytes += length;
        }
        if (length <= MAX_LITERAL) {
            compressed.writeLength(length);
            compressed.writeByte(SHORT_LITERAL);
            compressed.writeByte(length - 1);
            compressed.write(bytes, 0, length);
        } else if (plainBytes <= FIRST_LITERALS) {
            compressed.writeLength(length);
            compressed.writeByte(LONG_LITERAL);
            compressed.writeByte(length - 1);
            compressed.writeByte((length - 1) >>> 8);
            compressed.write(bytes, 0, length);
        } else {
            compressed.ensure(Snappy.maxCompressedLength(length));
            compressed.position += Snappy.compress(bytes, 0, length, compressed.bytes, compressed.position);
        }
        List<ByteBuffer> body = store.keep(compressed.bytes, compressed.position);
        compressed.clear();
        return body;
    }

    private static byte[] gzip(byte[] bytes, int length) throws IOException {
        ByteArrayOutputStream buffer = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(buffer)) {
            out.write(bytes, 0, length);
        }
        return buffer.toByteArray();
    }

    private static byte[] zstd(byte[] bytes, int length) {
        return Zstd.compress(Arrays.copyOf(bytes, length));
    }
}
