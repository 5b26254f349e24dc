package io.rondo.s3;

import io.rondo.api.io.InputFile;
import java.io.IOException;

/** Reads an object by ranges. */
final class ReadAheadFile implements InputFile {
    interface Ranges {
        void read(long position, byte[] target, int length) throws IOException;
    }

    private final Ranges ranges;
    private final long length;
    private final long sliceEnd;
    private byte[] bytes = new byte[0];
    private long start;

    ReadAheadFile(Ranges ranges, long length, long sliceEnd) {
        this.ranges = ranges;
        this.length = length;
        this.sliceEnd = sliceEnd;
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public int read(long position, byte[] target, int offset, int count) throws IOException {
        if (position >= length) {
            return -1;
        }
        if (position < start || position >= start + bytes.length) {
            byte[] next = new byte[(int) Math.min(length - position, position < sliceEnd ? 1 << 21 : 1 << 18)];
            ranges.read(position, next, next.length);
            bytes = next;
            start = position;
        }
        int copied = (int) Math.min(count, start + bytes.length - position);
        System.arraycopy(bytes, (int) (position - start), target, offset, copied);
        return copied;
    }

    @Override
    public void close() {}
}
