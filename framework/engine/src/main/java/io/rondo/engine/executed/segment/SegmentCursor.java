package io.rondo.engine.executed.segment;

import io.rondo.api.codec.ByteView;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;

/** Reads a segment chunk by chunk and verifies all checksums; see {@link SegmentWriter} for the format. */
public final class SegmentCursor implements Closeable {
    /** Comes after the last bucket. */
    public static final int NO_BUCKET = Integer.MAX_VALUE;

    private static final int UNREAD = -1;

    /** The array of a larger chunk is not used again. */
    private static final int MAX_KEPT_BYTES = 8 << 20;

    private final SegmentSource source;
    private final SegmentHeader header = new SegmentHeader();

    /** Null while the cursor is closed. */
    private InputStream in;

    private long position;

    /** That of the next chunk: 0 if there is none, and {@link #UNREAD} before its header has been read. */
    private int length = UNREAD;

    private int digest;

    public SegmentCursor(SegmentSource source) {
        this.source = source;
    }

    /** The bucket of the next chunk, or {@link #NO_BUCKET}. */
    public int bucket() throws IOException {
        if (length == UNREAD) {
            length = header.read(stream());
            position += SegmentHeader.BYTES;
            if (length == 0) {
                end();
            }
        }
        return length == 0 ? NO_BUCKET : header.bucket();
    }

    /** Reads the next chunk into the view's array, or into a new one if it does not fit. Returns false at the end. */
    public boolean next(ByteView chunk) throws IOException {
        if (bucket() == NO_BUCKET) {
            return false;
        }
        read(chunk, length);
        digest = SegmentHeader.digest(digest, header.checksum());

        length = UNREAD;
        return true;
    }

    private void read(ByteView target, int count) throws IOException {
        if (count > source.length() - position) {
            throw new CorruptSegment("it ends too early");
        }
        boolean fits = target.bytes != null && count <= target.bytes.length && target.bytes.length <= MAX_KEPT_BYTES;
        target.set(fits ? target.bytes : new byte[count > MAX_KEPT_BYTES ? count : count + count / 4], 0, count);
        if (stream().readNBytes(target.bytes, 0, count) < count) {
            throw new CorruptSegment("it ends too early");
        }
        position += count;
        header.update(target.bytes, count);
        header.check();
    }

    private void end() throws IOException {
        ByteView mark = new ByteView();
        read(mark, SegmentWriter.END_BYTES);
        if (SegmentHeader.digestIn(mark.bytes) != digest || position != source.length()) {
            throw new CorruptSegment("its end does not match its content");
        }
        close();
    }

    private InputStream stream() throws IOException {
        if (in == null) {
            in = source.open();
            in.skipNBytes(position);
        }
        return in;
    }

    /** Closes the stream. If the cursor is used again, it opens another at the same position. */
    @Override
    public void close() throws IOException {
        InputStream open = in;
        try (open) {
            in = null;
        }
    }
}
