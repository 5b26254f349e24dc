package io.rondo.compression;

import com.github.luben.zstd.ZstdOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import net.jpountz.lz4.LZ4FrameOutputStream;
import net.jpountz.lz4.LZ4FrameOutputStream.FLG.Bits;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.apache.commons.compress.compressors.snappy.FramedSnappyCompressorOutputStream;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

/** Formats that can compress a file in pieces, so that the concatenated pieces are a valid file. */
enum CompressedPieces {
    GZIP(".gz", false) {
        @Override
        OutputStream over(OutputStream file) throws IOException {
            return new GZIPOutputStream(file);
        }
    },
    BLOCK_GZIP(".gz", true) {
        @Override
        OutputStream over(OutputStream file) {
            return new ByteArrayOutputStream() {
                @Override
                public void close() throws IOException {
                    blockGzip(toByteArray(), file);
                }
            };
        }
    },
    /** What {@code cat} makes of files of both kinds: the first piece is block gzip, others may be plain. */
    MIXED_GZIP(".gz", true) {
        @Override
        OutputStream over(OutputStream file) throws IOException {
            return BLOCK_GZIP.over(file);
        }

        @Override
        byte[] pack(byte[]... pieces) throws IOException {
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            for (int i = 0; i < pieces.length; i++) {
                file.write((i % 3 == 0 ? BLOCK_GZIP : GZIP).pack(pieces[i]));
            }
            return file.toByteArray();
        }
    },
    BZIP2(".bz2", true) {
        @Override
        OutputStream over(OutputStream file) throws IOException {
            return new BZip2CompressorOutputStream(file, 1);
        }
    },
    ZSTD(".zst", true) {
        @Override
        OutputStream over(OutputStream file) throws IOException {
            return new ZstdOutputStream(file).setChecksum(true);
        }
    },
    DEFLATE(".deflate", false) {
        @Override
        OutputStream over(OutputStream file) {
            return new DeflaterOutputStream(file);
        }
    },
    XZ(".xz", false) {
        @Override
        OutputStream over(OutputStream file) throws IOException {
            return new XZOutputStream(file, new LZMA2Options(0)); // by default each reader allocates 8 MiB
        }
    },
    LZ4(".lz4", false) {
        @Override
        OutputStream over(OutputStream file) throws IOException {
            return new LZ4FrameOutputStream(
                    file, LZ4FrameOutputStream.BLOCKSIZE.SIZE_64KB, Bits.BLOCK_INDEPENDENCE, Bits.CONTENT_CHECKSUM);
        }
    },
    SNAPPY(".snappy", false) {
        @Override
        OutputStream over(OutputStream file) throws IOException {
            return new FramedSnappyCompressorOutputStream(file);
        }
    };

    final String suffix;
    final boolean splittable;

    CompressedPieces(String suffix, boolean splittable) {
        this.suffix = suffix;
        this.splittable = splittable;
    }

    abstract OutputStream over(OutputStream file) throws IOException;

    byte[] pack(byte[]... pieces) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        for (byte[] piece : pieces) {
            try (OutputStream out = over(file)) {
                out.write(piece);
            }
        }
        return file.toByteArray();
    }

    /** Block gzip, as defined in the specification of SAM files. */
    private static void blockGzip(byte[] piece, OutputStream file) throws IOException {
        Deflater deflater = new Deflater(6, true);
        deflater.setInput(piece);
        deflater.finish();
        byte[] data = new byte[piece.length + 1024];
        int length = deflater.deflate(data);
        deflater.end();
        CRC32 crc = new CRC32();
        crc.update(piece);
        int size = length + 25;
        file.write(new byte[] {0x1f, (byte) 0x8b, 8, 4, 0, 0, 0, 0, 0, (byte) 0xff, 6, 0, 'B', 'C', 2, 0});
        file.write(new byte[] {(byte) size, (byte) (size >> 8)});
        file.write(data, 0, length);
        for (long number : new long[] {crc.getValue(), piece.length}) {
            for (int shift = 0; shift < 32; shift += 8) {
                file.write((byte) (number >> shift));
            }
        }
    }
}
