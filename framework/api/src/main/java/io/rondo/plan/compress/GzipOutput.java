package io.rondo.plan.compress;

import io.rondo.api.io.OutputFile;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.cores.IdleCores;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/**
 * Writes one gzip stream on all lent cores, as pigz does. Each piece is deflated by itself, with the bytes before it as its dictionary,
 * and ends at a whole byte, so that the results can be appended. Pieces have a fixed size, so the file does not depend on the cores.
 */
final class GzipOutput implements OutputFile {
    /** It has no timestamp, and names no operating system. */
    private static final byte[] HEADER = {0x1F, (byte) 0x8B, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, -1};

    private static final int WINDOW_BYTES = 32 << 10;
    private static final int PIECE_BYTES = 128 << 10;
    private static final int ROUND_BYTES = 8 * PIECE_BYTES;

    private final OutputFile file;
    private final CRC32 checksum = new CRC32();

    /** The end of the last round, and from {@link #start} on the bytes of this one. Lent threads only read it. */
    private final ByteOutput plain = new ByteOutput(0);

    private int start;
    private long total;
    private boolean closed;

    GzipOutput(OutputFile file) throws IOException {
        this.file = file;
        file.write(HEADER, 0, HEADER.length);
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        checksum.update(source, offset, length);
        total += length;
        for (int done = 0, count; done < length; done += count) {
            if (plain.position == start + ROUND_BYTES) {
                compress(false);
                System.arraycopy(plain.bytes, plain.position - WINDOW_BYTES, plain.bytes, 0, WINDOW_BYTES);
                start = WINDOW_BYTES;
                plain.position = start;
            }
            count = Math.min(length - done, start + ROUND_BYTES - plain.position);
            plain.write(source, offset + done, count);
        }
    }

    private void compress(boolean ends) throws IOException {
        ByteOutput[] pieces = new ByteOutput[Math.max(0, plain.position - start - 1) / PIECE_BYTES + 1];
        IdleCores.current()
                .forEach(
                        pieces.length,
                        i -> pieces[i] = deflate(start + i * PIECE_BYTES, ends && i == pieces.length - 1));
        for (ByteOutput piece : pieces) {
            file.write(piece.bytes, 0, piece.position);
        }
    }

    private ByteOutput deflate(int from, boolean last) {
        int length = Math.min(PIECE_BYTES, plain.position - from);
        ByteOutput out = new ByteOutput(0);
        Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true);
        try {
            if (from > 0) {
                deflater.setDictionary(plain.bytes, from - WINDOW_BYTES, WINDOW_BYTES);
            }
            deflater.setInput(plain.bytes, from, length);
            if (last) {
                deflater.finish();
            }
            do {
                out.ensure(length / 2 + 64);
                out.position += deflater.deflate(
                        out.bytes,
                        out.position,
                        out.bytes.length - out.position,
                        last ? Deflater.NO_FLUSH : Deflater.SYNC_FLUSH);
            } while (last ? !deflater.finished() : out.position == out.bytes.length);
            return out;
        } finally {
            deflater.end();
        }
    }

    /** Closes the file even if its end cannot be written. */
    @Override
    public void close() throws IOException {
        try (file) {
            if (!closed) {
                closed = true;
                compress(true);
                ByteBuffer trailer = ByteBuffer.allocate(2 * Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
                file.write(
                        trailer.putInt((int) checksum.getValue())
                                .putInt((int) total)
                                .array(),
                        0,
                        trailer.capacity());
            }
        }
    }
}
