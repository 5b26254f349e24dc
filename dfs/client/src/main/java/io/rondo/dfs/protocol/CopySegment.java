package io.rondo.dfs.protocol;

import java.util.List;

/**
 * A piece of a storage node's copy of the namespace, as it is sent and stored. A copy consists of segments with the
 * parts of a checkpoint, followed by segments with the journal's records since. Components are appended, never reordered.
 *
 * @param copy a random number that all segments of one copy share
 * @param index counts the segments of a copy from 0
 * @param checkpoint the next bytes of the checkpoint, which has the format of an export; empty after its end
 * @param records the next records, encoded as in the journal
 * @param mark null unless the segments up to this one make a state that the namespace has had
 */
public record CopySegment(long copy, long index, byte[] checkpoint, List<byte[]> records, Mark mark) {
    /** The size at which a segment is full, in bytes. */
    public static final int FULL_BYTES = 256 << 10;

    /**
     * A moment in the life of a namespace.
     *
     * @param position how many records its journal has had
     * @param term the id of the leader's term that wrote the last record; 0 if it is not known
     * @param time by the leader's clock, in ms since 1970
     */
    public record Mark(String cluster, long position, long term, long time) {}
}
