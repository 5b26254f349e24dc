package io.rondo.api.compress;

import io.rondo.api.io.OutputFile;
import io.rondo.api.io.Writable;
import io.rondo.plan.compress.CompressedOutputFile;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Writes through a compressing stream.
 *
 * @deprecated see {@link io.rondo.api.compress}
 */
@Deprecated
public final class CompressedWritable implements Writable {
    private final OutputFile compressed;

    /** Wraps a stream into a compressing one. */
    public interface Layer {
        OutputStream over(OutputStream file) throws IOException;
    }

    public CompressedWritable(Writable file, Layer layer) throws IOException {
        this(new CompressedOutputFile(file, layer::over));
    }

    CompressedWritable(OutputFile compressed) {
        this.compressed = compressed;
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        compressed.write(source, offset, length);
    }

    @Override
    public void close() throws IOException {
        compressed.close();
    }
}
