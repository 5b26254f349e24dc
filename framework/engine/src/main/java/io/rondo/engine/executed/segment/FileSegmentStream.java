package io.rondo.engine.executed.segment;

import io.rondo.engine.data.disk.Interrupts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Reads a range of a file. It has no buffer, since segments are read in whole blocks. */
public final class FileSegmentStream extends InputStream {
    /** The JDK reads through a native buffer of the size that is asked for, and keeps it. */
    private static final int MAX_READ = 128 << 10;

    private final FileChannel channel;
    private long position;
    private long left;

    public FileSegmentStream(Path file, long offset, long length) throws IOException {
        this(FileChannel.open(file), offset, length);
    }

    /** Closes the channel when it is closed. */
    public FileSegmentStream(FileChannel channel, long offset, long length) {
        this.channel = channel;
        position = offset;
        left = length;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        int count = (int) Math.min(left, Math.min(MAX_READ, length));
        int read = count == 0 ? -1 : Interrupts.read(channel, ByteBuffer.wrap(target, offset, count), position);
        if (read > 0) {
            position += read;
            left -= read;
        }
        return read;
    }

    @Override
    public long skip(long count) {
        long skipped = Math.max(0, Math.min(count, left));
        position += skipped;
        left -= skipped;
        return skipped;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
