package io.rondo.engine.recorded.pipe;

import io.rondo.api.codec.ByteView;
import io.rondo.plan.format.RecordLimit;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/** Reads a command's output in blocks that end where a line ends, or the output. */
public final class WholeLines implements RunningCommand.Reader<ByteView> {
    private static final int BLOCK_BYTES = 1 << 16;

    private final InputStream in;
    private final boolean returnEndsLine;
    private final RecordLimit limit = RecordLimit.current();
    /** Begins with the start of a line, which has {@link #length} bytes so far. */
    private byte[] buffer = new byte[BLOCK_BYTES];

    private int length;

    /** @param returnEndsLine whether a carriage return ends a line too; it stays with a line feed that follows it */
    public WholeLines(InputStream in, boolean returnEndsLine) {
        this.in = in;
        this.returnEndsLine = returnEndsLine;
    }

    @Override
    public ByteView read() throws IOException {
        while (true) {
            if (length > limit.bytes()) {
                throw new IOException(limit.exceededBy("a line").getMessage());
            }
            if (length == buffer.length) {
                buffer = Arrays.copyOf(buffer, (int) Math.min(2L * length, limit.bytes() + 1L));
            }
            int searched = length;
            int count = in.read(buffer, length, Math.min(BLOCK_BYTES, buffer.length - length));
            if (count < 0) {
                return length == 0 ? null : cut(length);
            }
            length += count;
            for (int end = length; end > searched; end--) {
                if (buffer[end - 1] == '\n' || (returnEndsLine && buffer[end - 1] == '\r' && end < length)) {
                    return cut(end);
                }
            }
        }
    }

    private ByteView cut(int end) {
        ByteView block = new ByteView().set(buffer, 0, end);
        length -= end;
        buffer = new byte[BLOCK_BYTES];
        System.arraycopy(block.bytes, end, buffer, 0, length);
        return block;
    }
}
