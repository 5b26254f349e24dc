package io.rondo.plan.compress;

import io.rondo.api.io.OutputFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** An output file that writes through a compressing stream. */
public final class CompressedOutputFile implements OutputFile {
    private final OutputFile file;
    private final OutputStream out;

    /** Wraps a stream into a compressing one. */
    public interface Layer {
        OutputStream over(OutputStream file) throws IOException;
    }

    public CompressedOutputFile(OutputFile file, Layer layer) throws IOException {
        this.file = file;
        this.out = layer.over(new BufferedOutputStream(new FileStream(file), 64 << 10));
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        out.write(source, offset, length);
    }

    /** Closes the file even if its end cannot be written. */
    @Override
    public void close() throws IOException {
        try (file) {
            out.close();
        }
    }

    /** The file as a stream. Closing the stream does not close the file. */
    private static final class FileStream extends OutputStream {
        private final OutputFile file;

        FileStream(OutputFile file) {
            this.file = file;
        }

        @Override
        public void write(int b) throws IOException {
            file.write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] source, int offset, int length) throws IOException {
            file.write(source, offset, length);
        }
    }
}
