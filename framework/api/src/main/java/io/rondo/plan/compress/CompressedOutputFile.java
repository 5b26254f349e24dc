package io.rondo.plan.compress;

import java.io.ByteArrayOutputStream;
import io.rondo.plan.cores.Fork;
import io.rondo.plan.cores.IdleCores;

import io.rondo.api.io.OutputFile;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.io.OutputStream;

/** An output file that writes through a compressing stream. */
public final class CompressedOutputFile implements OutputFile {
    private static final int PIECE_BYTES = 256 << 10;

private final OutputFile file;
private ByteOutput filling = new ByteOutput(0);

/** While this is not null, the following three fields belong to it. */
private Fork<Void> compressing;

private ByteOutput full = new ByteOutput(0);
private final OutputStream out;
private final ByteArrayOutputStream compressed = new ByteArrayOutputStream();

    /** Wraps a stream into a compressing one. */
    public interface Layer {
        OutputStream over(OutputStream file) throws IOException;
    }

    public CompressedOutputFile(OutputFile file, Layer layer) throws IOException {
        this.file = file;
        this.out = layer.over(compressed);
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        for (int done = 0, count; done < length; done += count) {
 count = Math.min(length - done, PIECE_BYTES - filling.position);
 filling.write(source, offset + done, count);
 if (filling.position == PIECE_BYTES) { compressPiece(); } } }

/** A lent core may compress a piece while the next is filled. Pieces have a fixed size, so the bytes stay the same. */
private void compressPiece() throws IOException {
  store();
  ByteOutput piece = filling;
  filling = full;
  filling.position = 0;
  full = piece;
  compressing = IdleCores.current().fork(() -> { out.write(piece.bytes, 0, piece.position); return null; });
}

/** Only the writing thread touches the file. */
private void store() throws IOException {
  Fork<Void> begun = compressing;
  compressing = null;
  if (begun != null) { begun.join(); }
  byte[] bytes = compressed.toByteArray();
  compressed.reset();
  if (bytes.length > 0) { file.write(bytes, 0, bytes.length); }
}

    /** Closes the file even if its end cannot be written. */
    @Override
    public void close() throws IOException {
        try (file) { try (out) { store(); if (filling.position > 0) { out.write(filling.bytes, 0, filling.position); filling.position = 0; } } store(); } }
}
