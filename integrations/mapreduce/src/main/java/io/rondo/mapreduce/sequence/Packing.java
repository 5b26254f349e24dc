package io.rondo.mapreduce.sequence;

import io.rondo.plan.bytes.ByteOutput;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.apache.hadoop.io.DataOutputBuffer;

/** Compresses or decompresses the parts of one file, each by itself. For one thread. */
interface Packing extends Closeable {
    /** The compressions that can be written. */
    List<String> NAMES = List.of("none", "deflate", "gzip", "bzip2", "snappy", "lz4", "zstd");

    /** The class of Hadoop's codec for one of the {@link #NAMES}; empty for none. */
    static String codecOf(String name) {
        String codecs = "org.apache.hadoop.io.compress.";
        return switch (name) {
            case "none" -> "";
            case "deflate" -> codecs + "DefaultCodec";
            case "gzip" -> codecs + "GzipCodec";
            case "bzip2" -> codecs + "BZip2Codec";
            case "snappy" -> codecs + "SnappyCodec";
            case "lz4" -> codecs + "Lz4Codec";
            case "zstd" -> codecs + "ZStandardCodec";
            default ->
                throw new IllegalArgumentException("SequenceFiles have no compression called " + name
                        + ". Choose one of: " + String.join(", ", NAMES) + ".");
        };
    }

    /** @param codec the name of Hadoop's class */
    static Packing of(String codec) throws Damage {
        return codec.equals(codecOf("zstd")) ? new ZstdPacking() : new CodecPacking(codec);
    }

    /** Returns the compressed bytes, which are valid until the next call. */
    DataOutputBuffer pack(DataOutputBuffer plain) throws IOException;

    /** Returns the decompressed bytes, which can be read until the next call. */
    Bytes unpacked(byte[] packed, int offset, int length) throws IOException;

    /** Reads as an InputStream does. */
    interface Bytes extends Closeable {
        int read(byte[] target, int offset, int length) throws IOException;

        @Override
        default void close() throws IOException {}
    }

    /** Decompresses a part to its end, where its checksum is. Stops and returns false if it exceeds the limit. */
    default boolean unpack(byte[] packed, int offset, int length, ByteOutput plain, int limit) throws Damage {
        plain.position = 0;
        if (length == 0) {
            return true;
        }
        try (Bytes in = unpacked(packed, offset, length)) {
            for (int read = 0; read >= 0; read = in.read(plain.bytes, plain.position, plain.limit - plain.position)) {
                plain.position += read;
                if (plain.position > limit) {
                    return false;
                }
                plain.ensure(1);
            }
            return true;
        } catch (IOException | RuntimeException e) {
            throw new Damage("its compressed data is damaged", e);
        }
    }
}
