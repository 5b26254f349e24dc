package io.rondo.compression.zstd;

import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import io.rondo.api.io.OutputFile;
import io.rondo.plan.compress.CompressedOutputFile;
import java.io.IOException;
import java.io.OutputStream;

/** Writes zstd with checksums and starts a new frame after about every 4 MiB, so that the file can be split. */
final class FramedZstd implements OutputFile {
    private static final int FRAME = 4 << 20;
    private static final int LEVEL = 3;

    private final CompressedOutputFile file;
    private OutputStream zstd;
    private long inFrame;

    FramedZstd(OutputFile file) throws IOException {
        this.file = new CompressedOutputFile(file, this::framing);
    }

    private OutputStream framing(OutputStream out) throws IOException {
        ZstdOutputStreamNoFinalizer stream = new ZstdOutputStreamNoFinalizer(out, LEVEL);
        stream.setChecksum(true);
        stream.setCloseFrameOnFlush(true);
        zstd = stream;
        return stream;
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        file.write(source, offset, length);
        inFrame += length;
        if (inFrame >= FRAME) {
            zstd.flush();
            inFrame = 0;
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
