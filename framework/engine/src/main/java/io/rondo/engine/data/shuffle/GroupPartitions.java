package io.rondo.engine.data.shuffle;

import io.rondo.plan.bytes.KeyHash;
import java.util.Arrays;

/**
 * Notices a partitioner that sends records of one group to different reducers, each of which would then give a result
 * for a part of the group. It remembers recent groups only, so it does not find every such mistake. Not thread-safe.
 */
final class GroupPartitions {
    private static final int REMEMBERED = 1 << 10;

    private final byte[][] groups = new byte[REMEMBERED][];
    private final int[] partitions = new int[REMEMBERED];

    /**
     * Throws if the group had another partition before.
     *
     * @param length of the part of the encoded key that determines its group
     */
    void require(int partition, Object key, byte[] bytes, int offset, int length) {
        int slot = (int) KeyHash.hash(bytes, offset, length) & REMEMBERED - 1;
        byte[] group = groups[slot];
        if (group == null || !Arrays.equals(group, 0, group.length, bytes, offset, offset + length)) {
            groups[slot] = Arrays.copyOfRange(bytes, offset, offset + length);
            partitions[slot] = partition;
        } else if (partitions[slot] != partition) {
            throw new IllegalStateException("partitionBy gave " + partition + " for the key " + key + ", and "
                    + partitions[slot] + " for another key of the same group. It may use only the components that"
                    + " groupBy names.");
        }
    }
}
