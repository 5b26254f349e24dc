package io.rondo.orc;

import io.rondo.api.io.InputFile;
import java.io.IOException;
import org.apache.hadoop.fs.FSInputStream;

/** An input file as a stream of Hadoop's. Closing it leaves the file open. */
final class PositionedStream extends FSInputStream {
    private final InputFile file;
    private long position;

    PositionedStream(InputFile file) {
        this.file = file;
    }

    @Override
    public void seek(long next) {
        position = next;
    }

    @Override
    public long getPos() {
        return position;
    }

    @Override
    public boolean seekToNewSource(long next) {
        return false;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        int count = length == 0 ? 0 : file.read(position, target, offset, length);
        position += Math.max(0, count);
        return count;
    }
}
