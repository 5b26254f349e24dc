package io.rondo.api.compress;

import io.rondo.api.io.Readable;
import java.io.IOException;

/**
 * Reads a file through a buffer, and knows its position in it.
 *
 * @deprecated see {@link io.rondo.api.compress}
 */
@Deprecated
public final class CompressedBytes {
    private final String uri;
    private final io.rondo.plan.compress.CompressedBytes bytes;

    public CompressedBytes(String uri, Readable file, long position) {
        this.uri = uri;
        this.bytes = new io.rondo.plan.compress.CompressedBytes(uri, file, position);
    }

    public long position() {
        return bytes.position();
    }

    public void seek(long position) {
        bytes.seek(position);
    }

    /** Makes {@code count} bytes available in {@link #array} from {@link #offset}. False if the file ends before that. */
    public boolean require(int count) throws IOException {
        return bytes.require(count);
    }

    public boolean atEnd() throws IOException {
        return bytes.atEnd();
    }

    public byte[] array() {
        return bytes.array();
    }

    public int offset() {
        return bytes.offset();
    }

    /** The number of buffered bytes. */
    public int available() {
        return bytes.available();
    }

    public void skip(int count) {
        bytes.skip(count);
    }

    /** An available byte, without moving. */
    public int peek(int ahead) {
        return bytes.peek(ahead);
    }

    /** Two available bytes, the lowest first, without moving. */
    public int peekInt16(int ahead) {
        return bytes.peekInt16(ahead);
    }

    /** The same for four. */
    public int peekInt(int ahead) {
        return bytes.peekInt(ahead);
    }

    /** The next byte, from 0 to 255. Throws {@link CorruptFile} at the end of the file. */
    public int take() throws IOException {
        if (atEnd()) {
            throw corrupt("it ends too early");
        }
        return bytes.take();
    }

    public CorruptFile corrupt(String what) {
        return corrupt(what, null);
    }

    public CorruptFile corrupt(String what, Throwable cause) {
        return new CorruptFile(uri, position(), what, cause);
    }
}
