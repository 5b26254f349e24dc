package io.rondo.dfs.hadoop;

import io.rondo.api.io.InputFile;
import java.io.EOFException;
import java.io.IOException;
import org.apache.hadoop.fs.FSInputStream;

/** An object of a bucket as Hadoop's stream. */
final class BucketInputStream extends FSInputStream {
    private final InputFile file;
    private long position;

    BucketInputStream(InputFile file) {
        this.file = file;
    }

    @Override
    public synchronized int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public synchronized int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        int count = BucketFileSystem.worded(() -> file.read(position, target, offset, length));
        position += Math.max(0, count);
        return count;
    }

    @Override
    public synchronized void seek(long target) throws IOException {
        if (target < 0 || target > file.length()) {
            throw new EOFException("a file of " + file.length() + " bytes has no position " + target);
        }
        position = target;
    }

    @Override
    public synchronized long getPos() {
        return position;
    }

    @Override
    public boolean seekToNewSource(long target) {
        return false;
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
    }
}
