package io.rondo.engine.executed.sort;

/** Pointers grouped by partition in their original order, by a counting sort. */
record PartitionBuckets(int[] pointers, int[] starts) {
    /**
     * Groups the pointers 0 to {@code entries - 1}.
     *
     * @param partitions the partition of each pointer; may be longer than {@code entries}
     * @param count number of partitions
     */
    static PartitionBuckets of(int[] partitions, int entries, int count) {
        int[] starts = new int[count + 1];
        for (int i = 0; i < entries; i++) {
            starts[partitions[i] + 1]++;
        }
        for (int i = 0; i < count; i++) {
            starts[i + 1] += starts[i];
        }
        int[] places = starts.clone();
        int[] gathered = new int[entries];
        for (int i = 0; i < entries; i++) {
            gathered[places[partitions[i]]++] = i;
        }
        return new PartitionBuckets(gathered, starts);
    }

    int start(int partition) {
        return starts[partition];
    }
}
