package io.rondo.compression.zstd;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import io.rondo.compression.stream.ArrayInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Decompresses zstd frames that follow each other, and fails if the last one is cut short.
 *
 * <p>The library's stream decides at the end of the file whether a frame is open, but forgets frames that begin and are
 * cut short within what it read at once. It therefore gets the file's last byte in a read of its own.
 */
final class ZstdStream extends ZstdInputStreamNoFinalizer {
    /** @param file is closed with this stream */
    ZstdStream(InputStream file) throws IOException {
        super(new LastByteApart(file));
    }

    /** Returns the bytes of a stream, and the last one alone. */
    private static final class LastByteApart extends ArrayInputStream {
        private final InputStream file;
        /** The byte after those that were returned, or -1 at the end. Not known before the first read. */
        private int next;

        private boolean started;

        LastByteApart(InputStream file) {
            this.file = file;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (!started) {
                next = file.read();
                started = true;
            }
            if (next < 0 || length == 0) {
                return next < 0 ? -1 : 0;
            }
            target[offset] = (byte) next;
            int more = length == 1 ? 0 : file.read(target, offset + 1, length - 1);
            next = more > 0 ? target[offset + more] & 0xff : file.read();
            return Math.max(1, more);
        }

        @Override
        public int available() throws IOException {
            return file.available();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
