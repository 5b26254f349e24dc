package io.rondo.engine.executed.sort;

/**
 * Adjacent segments to merge next when there are too many for one merge: those from {@code from} (inclusive) to {@code
 * to} (exclusive). Only neighbours are merged, so that equal keys keep the order of their segments.
 *
 * <p>The window with the fewest bytes is merged first, so that large segments are written again in few passes.
 */
record MergeWindow(int from, int to) {
    /**
     * Returns the window with the fewest bytes.
     *
     * @param lengths of the segments in their order; more than {@code most}
     * @param most how many segments may be left, and may be merged at once
     */
    static MergeWindow cheapest(long[] lengths, int most) {
        int width = Math.min(most, lengths.length - most + 1);
        long cost = 0;
        for (int i = 0; i < width; i++) {
            cost += lengths[i];
        }
        long least = cost;
        int from = 0;
        for (int i = width; i < lengths.length; i++) {
            cost += lengths[i] - lengths[i - width];
            if (cost < least) {
                least = cost;
                from = i - width + 1;
            }
        }
        return new MergeWindow(from, from + width);
    }
}
