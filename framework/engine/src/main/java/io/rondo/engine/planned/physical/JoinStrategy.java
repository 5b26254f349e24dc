package io.rondo.engine.planned.physical;

/** How a join runs. A planning task's choice stores the ordinal. */
public enum JoinStrategy {
    /** Both sides are shuffled, and a stage of its own merges them, or joins their buckets. */
    SORT_MERGE,
    /** The small side goes to every task of the other, which is not shuffled. */
    BROADCAST,

    /** Both sides are shuffled, but of the large one only rows whose keys the small one may have. */
    KEY_FILTER;

    public byte[] encode() {
        return new byte[] {(byte) ordinal()};
    }

    public static JoinStrategy decode(byte[] choice) {
        return values()[choice[0]];
    }
}
