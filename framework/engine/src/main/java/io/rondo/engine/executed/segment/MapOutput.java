package io.rondo.engine.executed.segment;

import java.nio.file.Path;
import java.util.List;

/** The output of a finished map: one file with a segment for each partition. The empty segments share their bytes. */
public record MapOutput(Path file, List<Segment> segments) {
    public MapOutput {
        segments = SegmentIndex.of(segments);
    }

    /** @param digest made of the checksums of the segment's blocks; the same for the same records */
    public record Segment(long offset, long length, long records, int digest) {
        /** Whether it has no chunk, so that nobody needs to read it. */
        public boolean isEmpty() {
            return length == SegmentWriter.EMPTY_BYTES;
        }

        /** The bytes that a reader gets. */
        public long sentBytes() {
            return isEmpty() ? 0 : length;
        }
    }

    /** Returns the list of segments in a form whose size does not grow with the empty ones. */
    public byte[] encodeIndex() {
        return SegmentIndex.of(segments).bytes();
    }

    /** Throws an IllegalArgumentException unless the index has the form of {@link #encodeIndex}. */
    public static MapOutput decode(Path file, byte[] index) {
        return new MapOutput(file, new SegmentIndex(index));
    }

    /** Reads the segment of a partition. */
    public SegmentSource source(int partition) {
        return SegmentSource.inFile(file, segments.get(partition));
    }

    /** The length of the segments that are not empty, in bytes. */
    public long length() {
        return segments.stream().mapToLong(Segment::sentBytes).sum();
    }

    /** Digest over all segments. */
    public int digest() {
        int digest = 1;
        for (Segment segment : segments) {
            digest = 31 * digest + segment.digest();
        }
        return digest;
    }
}
