package io.rondo.engine.executed.segment;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/** The bytes of one encoded segment, in a file, in memory or on the network. */
public interface SegmentSource {
    /** In bytes. */
    long length();

    /** May be called several times. The stream skips without reading. */
    InputStream open() throws IOException;

    /** Whether it has no chunk, so that nobody needs to read it. */
    default boolean isEmpty() {
        return length() == SegmentWriter.EMPTY_BYTES;
    }

    /** Whether it was fetched into a scratch file, since memory was too small. */
    default boolean spilled() {
        return false;
    }

    /** The length of its largest chunk, for which it reads all headers. */
    default int largestChunk() throws IOException {
        SegmentHeader header = new SegmentHeader();
        int largest = 0;
        try (InputStream in = open()) {
            long left = length();
            for (int chunk = header.read(in); chunk > 0; chunk = header.read(in)) {
                left -= (long) SegmentHeader.BYTES + chunk;
                if (left < 0) {
                    throw new CorruptSegment("it ends too early");
                }
                in.skipNBytes(chunk);
                largest = Math.max(largest, chunk);
            }
        }
        return largest;
    }

    /** A segment of a file. */
    static SegmentSource inFile(Path file, MapOutput.Segment segment) {
        return new Opened(segment.length(), () -> new FileSegmentStream(file, segment.offset(), segment.length()));
    }

    /** Gives a segment's bytes. */
    interface Opener {
        InputStream open() throws IOException;
    }

    /** A source that a function opens. */
    record Opened(long length, Opener opener) implements SegmentSource {
        @Override
        public InputStream open() throws IOException {
            return opener.open();
        }
    }
}
