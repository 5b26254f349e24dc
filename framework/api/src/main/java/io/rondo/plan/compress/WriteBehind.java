package io.rondo.plan.compress;

import io.rondo.api.io.OutputFile;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.cores.Fork;
import io.rondo.plan.cores.IdleCores;
import java.io.IOException;

/**
 * Compresses a piece of a file on a lent core while the next piece is filled. Pieces have a fixed size, so the file has the
 * same bytes without such a core. Only the thread that writes to this object touches the file.
 */
final class WriteBehind implements OutputFile {
    private static final int PIECE_BYTES = 256 << 10;

    private final OutputFile file;
    private ByteOutput filling = new ByteOutput(0);

    /** While this is not null, the following three fields belong to it. */
    private Fork<Void> compressing;

    private ByteOutput full = new ByteOutput(0);
    private final OutputFile compressor;
    private final ByteOutput compressed = new ByteOutput(0);

    WriteBehind(Compression compression, OutputFile file) throws IOException {
        this.file = file;
        this.compressor = compression.compress(new OutputFile() {
            @Override
            public void write(byte[] source, int offset, int length) {
                compressed.write(source, offset, length);
            }

            @Override
            public void close() {}
        });
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        for (int done = 0, count; done < length; done += count) {
            count = Math.min(length - done, PIECE_BYTES - filling.position);
            filling.write(source, offset + done, count);
            if (filling.position == PIECE_BYTES) {
                compressPiece();
            }
        }
    }

    private void compressPiece() throws IOException {
        store();
        ByteOutput piece = filling;
        filling = full;
        filling.position = 0;
        full = piece;
        compressing = IdleCores.current().fork(() -> {
            compressor.write(piece.bytes, 0, piece.position);
            return null;
        });
    }

    private void store() throws IOException {
        Fork<Void> begun = compressing;
        compressing = null;
        if (begun != null) {
            begun.join();
        }
        if (compressed.position > 0) {
            file.write(compressed.bytes, 0, compressed.position);
            compressed.position = 0;
        }
    }

    /** Closes the file even if its end cannot be written. */
    @Override
    public void close() throws IOException {
        try (file) {
            try (compressor) {
                store();
                if (filling.position > 0) {
                    compressor.write(filling.bytes, 0, filling.position);
                    filling.position = 0;
                }
            }
            store();
        }
    }
}
