package io.rondo.formats.avro;

import com.github.luben.zstd.RecyclingBufferPool;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.FileStreams;
import io.rondo.formats.row.BadValue;
import io.rondo.plan.format.RecordLimit;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.apache.avro.file.DataFileConstants;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorInputStream;
import org.xerial.snappy.Snappy;

/**
 * Reads the blocks of a container file, one after the other. The library would decompress a block of any size; here one
 * that is too large is refused before memory is taken for it.
 */
final class AvroBlocks {
    /** Twice what most writers aim for. */
    private static final int FIRST_BUFFER = 128 << 10;

    private static final int INFLATER_BUFFER = 16 << 10;

    private final RecordLimit limit = RecordLimit.current();
    private final int maxBytes = limit.blockBytes();
    private final long fileLength;
    private final InputStream in;
    private final String codec;
    private final byte[] marker;
    private long position;
    private byte[] stored = {};

    /** The current block's rows, up to {@code length}. */
    private byte[] bytes = new byte[FIRST_BUFFER];

    private int length;
    private BinaryDecoder decoder;

    /** @param marker what follows each block */
    AvroBlocks(InputFile file, long start, String codec, byte[] marker) {
        this.codec = codec;
        this.marker = marker;
        fileLength = file.length();
        position = start;
        in = FileStreams.range(file, start, fileLength);
    }

    /** Where the next block begins. */
    long position() {
        return position;
    }

    /** Goes on to the next block, and returns the number of rows that it claims. */
    long next() throws IOException {
        long rows = readCount();
        long size = readCount();
        if (size > fileLength - position - marker.length) {
            throw damaged();
        }
        int storedLength = allowed(size);
        boolean compressed = !codec.equals(DataFileConstants.NULL_CODEC);
        if (compressed) {
            stored = withRoom(stored, storedLength);
        } else {
            bytes = withRoom(bytes, storedLength);
        }
        position += in.readNBytes(compressed ? stored : bytes, 0, storedLength) + (long) marker.length;
        if (!Arrays.equals(marker, in.readNBytes(marker.length))) {
            throw damaged();
        }
        length = compressed ? decompress(storedLength) : storedLength;
        if (stored.length > maxBytes / 8) { // its room is needed for the values
            stored = new byte[0];
        }
        decoder = DecoderFactory.get().binaryDecoder(bytes, 0, length, decoder);
        return rows;
    }

    /** A long in Avro's zigzag encoding, whose lowest bit is the sign. */
    private long readCount() throws IOException {
        long zigzag = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            int next = in.read();
            position++;
            zigzag |= (next & 0x7FL) << shift;
            if (next < 0x80) {
                if (next < 0 || (zigzag & 1) != 0) {
                    break;
                }
                return zigzag >>> 1;
            }
        }
        throw damaged();
    }

    private int decompress(int storedLength) throws IOException {
        if (codec.equals(DataFileConstants.SNAPPY_CODEC)) {
            return fromSnappy(storedLength - Integer.BYTES);
        }
        // No header has the length. A block that overflows the buffer is measured, and then decompressed again.
        while (true) {
            long size;
            try (InputStream plain = open(new ByteArrayInputStream(stored, 0, storedLength))) {
                size = plain.readNBytes(bytes, 0, bytes.length);
                if (size < bytes.length || plain.read() < 0) {
                    return (int) size;
                }
                size++;
                for (int read; size <= maxBytes && (read = plain.read(bytes)) >= 0; ) {
                    size += read;
                }
            }
            bytes = withRoom(bytes, allowed(size));
        }
    }

    /** @param end where the checksum of the decompressed bytes begins */
    private int fromSnappy(int end) throws IOException {
        if (end <= 0) {
            throw damaged();
        }
        int size = allowed(Integer.toUnsignedLong(Snappy.uncompressedLength(stored, 0, end)));
        bytes = withRoom(bytes, size);
        Snappy.uncompress(stored, 0, end, bytes, 0);
        CRC32 actual = new CRC32();
        actual.update(bytes, 0, size);
        if ((int) actual.getValue() != ByteBuffer.wrap(stored).getInt(end)) {
            throw damaged();
        }
        return size;
    }

    private InputStream open(InputStream compressed) throws IOException {
        return switch (codec) {
            case DataFileConstants.DEFLATE_CODEC ->
                new InflaterInputStream(compressed, new Inflater(true), INFLATER_BUFFER) {
                    @Override
                    public void close() {
                        inf.end();
                    }
                };
            case DataFileConstants.ZSTANDARD_CODEC ->
                new ZstdInputStreamNoFinalizer(compressed, RecyclingBufferPool.INSTANCE);
            case DataFileConstants.BZIP2_CODEC -> new BZip2CompressorInputStream(compressed);
            case DataFileConstants.XZ_CODEC -> new XZCompressorInputStream(compressed);
            default -> throw new BadValue("the compression " + codec + " cannot be read");
        };
    }

    private int allowed(long size) {
        if (size > maxBytes) {
            throw new BadValue(limit.exceededBy("the block"));
        }
        return (int) size;
    }

    /** A new array has some more room, as a file's blocks differ a little. */
    private static byte[] withRoom(byte[] old, int needed) {
        return old.length >= needed ? old : new byte[Math.max(needed, needed + needed / 16)];
    }

    private static BadValue damaged() {
        return new BadValue("the block is damaged");
    }

    /** Stands in the current block. */
    BinaryDecoder decoder() {
        return decoder;
    }

    /** The bytes of the block after the decoder's position. */
    int remaining() throws IOException {
        return decoder.inputStream().available();
    }

    /** A second decoder at the same position. */
    BinaryDecoder lookAhead() throws IOException {
        return DecoderFactory.get().binaryDecoder(bytes, length - remaining(), remaining(), null);
    }

    /** Decodes the next bytes where they lie, since the heap may have no room for a copy. */
    String readText(int count) throws IOException {
        int remaining = remaining();
        if (count < 0 || count > remaining) {
            throw new EOFException();
        }
        decoder.skipFixed(count);
        return new String(bytes, length - remaining, count, StandardCharsets.UTF_8);
    }
}
