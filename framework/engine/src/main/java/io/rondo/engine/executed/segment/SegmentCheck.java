package io.rondo.engine.executed.segment;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * Copies an encoded segment and verifies the checksums of its blocks, without decoding them. So damage is found while
 * the worker that sent the segment is still known. See {@link SegmentWriter} for the format.
 */
public final class SegmentCheck {
    private static final int STEP = 64 << 10;

    private final InputStream in;
    private final OutputStream out;
    private final SegmentHeader header = new SegmentHeader();
    private byte[] buffer = {};
    private int digest;

    private SegmentCheck(InputStream in, OutputStream out) {
        this.in = in;
        this.out = out;
    }

    /**
     * Copies one segment up to the end of the stream. Throws an IOException if it is damaged or has bytes after its
     * end.
     */
    public static void copy(InputStream in, OutputStream out) throws IOException {
        SegmentCheck check = new SegmentCheck(in, out);
        while (check.block()) {
            // each call copies one block
        }
    }

    /** Throws an IOException if a segment is damaged or cannot be read. */
    public static void check(SegmentSource source) throws IOException {
        try (InputStream in = source.open()) {
            copy(in, OutputStream.nullOutputStream());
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
        out.write(header.bytes());
        int left = length == 0 ? SegmentWriter.END_BYTES : length;
        while (left > 0) {
            int part = Math.min(STEP, left);
            fill(part);
            header.update(buffer, part);
            out.write(buffer, 0, part);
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
