package io.rondo.engine.executed.segment;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * Verifies the checksums of the blocks of an encoded segment, without decoding them. So damage is found while
 * the worker that sent the segment is still known. See {@link SegmentWriter} for the format.
 */
public final class SegmentCheck {
    private static final int STEP = 64 << 10;

    private final InputStream in;
    private final SegmentHeader header = new SegmentHeader();
    private byte[] buffer = {};
    private int digest;

    private SegmentCheck(InputStream in) {
        this.in = in;
    }

    /** Reads one segment up to the end of the stream. Throws an IOException if it is damaged or has bytes after its end. */
    public static void check(InputStream in) throws IOException {
        SegmentCheck check = new SegmentCheck(in);
        while (check.block()) {
            // each call reads one block
        }
    }

    /** Throws an IOException if a segment is damaged or cannot be read. */
    public static void check(SegmentSource source) throws IOException {
        try (InputStream in = source.open()) {
            check(in);
        }
    }

    /**
     * Whether a regular file has this segment at its position, judged by the segment's end mark. This detects a path
     * that names another file on this machine than on the worker's.
     */
    public static boolean hasSegment(Path file, MapOutput.Segment segment) throws IOException {
        int size = SegmentWriter.EMPTY_BYTES;
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        if (!attributes.isRegularFile()
                || segment.offset() < 0
                || segment.length() < size
                || attributes.size() - segment.length() < segment.offset()) {
            return false;
        }
        try (InputStream in = new FileSegmentStream(file, segment.offset() + segment.length() - size, size)) {
            SegmentHeader header = new SegmentHeader();
            int length = header.read(in);
            byte[] end = in.readNBytes(SegmentWriter.END_BYTES);
            return length == 0
                    && end.length == SegmentWriter.END_BYTES
                    && SegmentHeader.digestIn(end) == segment.digest();
        }
    }

    private boolean block() throws IOException {
        int length = header.read(in);
        int left = length == 0 ? SegmentWriter.END_BYTES : length;
        while (left > 0) {
            int part = Math.min(STEP, left);
            fill(part);
            header.update(buffer, part);
            left -= part;
        }
        header.check();
        if (length > 0) {
            digest = SegmentHeader.digest(digest, header.checksum());
            return true;
        }
        if (SegmentHeader.digestIn(buffer) != digest || in.read() >= 0) {
            throw new CorruptSegment("its end does not match its content");
        }
        return false;
    }

    private void fill(int length) throws IOException {
        buffer = buffer.length < length ? new byte[Math.min(STEP, 2 * length)] : buffer;
        if (in.readNBytes(buffer, 0, length) < length) {
            throw new CorruptSegment("it ends too early");
        }
    }
}
