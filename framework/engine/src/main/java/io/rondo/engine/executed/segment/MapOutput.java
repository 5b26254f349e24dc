package io.rondo.engine.executed.segment;

import java.nio.file.Path;
import java.util.List;

/** The output of a finished map: one file with a segment for each partition. */
public record MapOutput(Path file, List<Segment> segments) {
    /** @param digest made of the checksums of the segment's blocks; the same for the same records */
    public record Segment(long offset, long length, long records, int digest) {}

    /** Reads the segment of a partition. */
    public SegmentSource source(int partition) {
        return SegmentSource.inFile(file, segments.get(partition));
    }

    /** Length of all segments, in bytes. */
    public long length() {
        return segments.stream().mapToLong(Segment::length).sum();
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
