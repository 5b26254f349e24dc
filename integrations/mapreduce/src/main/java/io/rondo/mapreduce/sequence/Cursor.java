package io.rondo.mapreduce.sequence;

import io.rondo.api.io.InputFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.hadoop.io.WritableComparator;
import org.apache.hadoop.io.WritableUtils;

/** Reads a file forwards through a buffer. Whatever reaches beyond the file's end is {@link Damage}. */
final class Cursor {
    private static final int BUFFER = 64 << 10;

    private final InputFile file;
    private final long length;
    private ByteBuffer buffer = ByteBuffer.allocate(BUFFER).limit(0);

    /** The position in the file of the buffer's limit. */
    private long filled;

    Cursor(InputFile file, long length) {
        this.file = file;
        this.length = length;
    }

    long position() {
        return filled - buffer.remaining();
    }

    long remaining() {
        return length - position();
    }

    /** The array in which {@link #take} leaves bytes. Each read may replace or overwrite it. */
    byte[] bytes() {
        return buffer.array();
    }

    /** Passes over bytes, and returns where they begin in {@link #bytes}. */
    int take(int count) throws IOException {
        fill(count);
        int start = buffer.position();
        buffer.position(start + count);
        return start;
    }

    byte[] copy(int count) throws IOException {
        int start = take(count);
        return Arrays.copyOfRange(bytes(), start, start + count);
    }

    byte readByte() throws IOException {
        fill(1);
        return buffer.get();
    }

    int readInt() throws IOException {
        fill(Integer.BYTES);
        return buffer.getInt();
    }

    /** Reads a length or a count in Hadoop's variable-length encoding. */
    int readCount() throws IOException {
        fill(1);
        int start = take(WritableUtils.decodeVIntSize(buffer.get(buffer.position())));
        long count = WritableComparator.readVLong(bytes(), start);
        if (count < 0 || count > Integer.MAX_VALUE) {
            throw new Damage("it is damaged: it states a length of " + count);
        }
        return (int) count;
    }

    /** Whether these bytes come next. */
    private boolean isAt(byte[] pattern) throws IOException {
        fill(pattern.length);
        int at = buffer.position();
        return bytes()[at] == pattern[0] && Arrays.equals(bytes(), at, at + pattern.length, pattern, 0, pattern.length);
    }

    /** Goes to the first place from {@code start} on and before {@code end} at which the pattern begins, if any. */
    boolean find(byte[] pattern, long start, long end) throws IOException {
        filled = start;
        buffer.limit(0);
        for (; position() < end && remaining() >= pattern.length; buffer.get()) {
            if (isAt(pattern)) {
                return true;
            }
        }
        return false;
    }

    private void fill(int count) throws IOException {
        if (buffer.remaining() >= count) {
            return;
        }
        if (count > remaining()) {
            throw new Damage("it was cut short, is damaged, or is still being written");
        }
        buffer = count > buffer.capacity() ? ByteBuffer.allocate(count).put(buffer) : buffer.compact();
        while (buffer.position() < count) {
            int read =
                    file.read(filled, bytes(), buffer.position(), (int) Math.min(buffer.remaining(), length - filled));
            if (read < 0) {
                throw new Damage("it has become shorter since the job was submitted");
            }
            buffer.position(buffer.position() + read);
            filled += read;
        }
        buffer.flip();
    }
}
