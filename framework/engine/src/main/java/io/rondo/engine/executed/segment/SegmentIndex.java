package io.rondo.engine.executed.segment;

import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * The segments of a map output, packed into one array. A worker holds an index for each of its maps, so an empty segment
 * has no entry. Immutable.
 *
 * <pre>
 * index := partitions:int32 offsetOfEmpty:int64 entry*                             in the order of the partitions
 * entry := partition:int32 digest:int32 offset:int64 length:int64 records:int64
 * </pre>
 */
final class SegmentIndex extends AbstractList<MapOutput.Segment> implements RandomAccess {
    private static final int HEAD_BYTES = 12;
    private static final int ENTRY_BYTES = 32;
    private static final int DIGEST_AT = 4;
    private static final int OFFSET_AT = 8;
    private static final int LENGTH_AT = 16;
    private static final int RECORDS_AT = 24;

    /** An index comes from a job's process, and the worker may have to list all its segments. */
    private static final int MAX_SEGMENTS = 1 << 23;

    private final ByteBuffer bytes;
    private final int partitions;
    private final int entries;
    private final MapOutput.Segment empty;

    SegmentIndex(byte[] encoded) {
        this.bytes = ByteBuffer.wrap(encoded);
        if (encoded.length % ENTRY_BYTES != HEAD_BYTES || bytes.getInt(0) < 0 || bytes.getInt(0) > MAX_SEGMENTS) {
            throw new IllegalArgumentException("the index of a map output is damaged");
        }
        this.partitions = bytes.getInt(0);
        this.entries = encoded.length / ENTRY_BYTES;
        this.empty = new MapOutput.Segment(bytes.getLong(Integer.BYTES), SegmentWriter.EMPTY_BYTES, 0, 0);
    }

    static SegmentIndex of(List<MapOutput.Segment> segments) {
        if (segments instanceof SegmentIndex packed) {
            return packed;
        }
        int entries = 0;
        long offsetOfEmpty = 0;
        for (MapOutput.Segment segment : segments) {
            if (segment.isEmpty()) {
                offsetOfEmpty = segment.offset();
            } else {
                entries++;
            }
        }
        ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + entries * ENTRY_BYTES);
        out.putInt(segments.size()).putLong(offsetOfEmpty);
        for (int partition = 0; partition < segments.size(); partition++) {
            MapOutput.Segment segment = segments.get(partition);
            if (!segment.isEmpty()) {
                out.putInt(partition).putInt(segment.digest());
                out.putLong(segment.offset()).putLong(segment.length()).putLong(segment.records());
            }
        }
        return new SegmentIndex(out.array());
    }

    byte[] bytes() {
        return bytes.array().clone();
    }

    @Override
    public int size() {
        return partitions;
    }

    /** A binary search. Only empty segments move an entry forward, so it takes one step if there are none. */
    @Override
    public MapOutput.Segment get(int partition) {
        Objects.checkIndex(partition, partitions);
        int low = Math.max(0, partition - (partitions - entries));
        int high = Math.min(partition, entries - 1);
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int at = HEAD_BYTES + middle * ENTRY_BYTES;
            int found = bytes.getInt(at);
            if (found == partition) {
                return new MapOutput.Segment(
                        bytes.getLong(at + OFFSET_AT),
                        bytes.getLong(at + LENGTH_AT),
                        bytes.getLong(at + RECORDS_AT),
                        bytes.getInt(at + DIGEST_AT));
            } else if (found < partition) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return empty;
    }
}
