package io.rondo.compression.stream;

import io.rondo.api.io.InputFile;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;
import java.util.Optional;

/** An input file for a library that seeks. It reads ahead, since each read of a bucket is a request. Closing it leaves the file open. */
final class InputChannel implements SeekableByteChannel {
    private static final int WINDOW = 1 << 16;

    private final InputFile file;
    private final long size;
    private final ByteBuffer window = ByteBuffer.allocate(WINDOW).limit(0);
    private long windowStart;
    private long position;
    private Optional<IOException> failure = Optional.empty();

    InputChannel(InputFile file, long size) {
        this.file = file;
        this.size = size;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        if (position >= size) {
            return -1;
        } else if (position < windowStart || position >= windowStart + window.limit()) {
            fill();
        }
        int from = (int) (position - windowStart);
        int count = Math.min(target.remaining(), window.limit() - from);
        target.put(window.array(), from, count);
        position += count;
        return count;
    }

    private void fill() throws IOException {
        windowStart = position - position % WINDOW;
        window.clear().limit((int) Math.min(WINDOW, size - windowStart));
        try {
            for (int at = 0, count; at < window.limit(); at += count) {
                count = file.read(windowStart + at, window.array(), at, window.limit() - at);
                if (count < 0) {
                    throw new EOFException("the file has become shorter");
                }
            }
        } catch (IOException e) {
            window.limit(0);
            failure = Optional.of(e);
            throw e;
        }
    }

    /** Throws a failure to read the file, which the library may have taken for damage. */
    void throwFailure() throws IOException {
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public SeekableByteChannel position(long next) {
        position = next;
        return this;
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public int write(ByteBuffer source) {
        throw new NonWritableChannelException();
    }

    @Override
    public SeekableByteChannel truncate(long length) {
        throw new NonWritableChannelException();
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void close() {
        // the file belongs to the caller
    }
}
