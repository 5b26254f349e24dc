package io.rondo.engine.executed.merge;

import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.SegmentWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Merges a large partition that has a fold on two levels: threads merge groups of neighbouring segments, and the reader
 * of {@link #sources} merges the results at the same time. The result is the same, since a fold is associative and the
 * order of segments is kept.
 *
 * <p>Without this, one thread would merge the partition while the other slots are idle. Splitting it by key
 * range instead would need two tasks to write one part file.
 */
public final class ParallelMerge implements AutoCloseable {
    /** A partition is large if it has this many times the average data of a slot. */
    private static final double SKEW = 1.5;

    /** Smaller partitions are merged faster than threads would start to pay. */
    private static final long MIN_BYTES = 16 << 20;

    /** One thread merges the results of all groups; with more groups than this it would be the bottleneck. */
    private static final int MAX_GROUPS = 6;

    private static final int MIN_GROUP = 2;
    private static final long TIMEOUT_MILLIS = 1_000;

    private final List<SegmentSource> merged = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile Object failedKey;

    private ParallelMerge() {}

    /**
     * Number of groups that are worth their threads; 1 means no parallel merge.
     *
     * @param share this partition's part of all map outputs, 0 to 1
     * @param slots of the worker, which is how many partitions of equal size are merged at once
     */
    static int groups(double share, int slots, List<? extends SegmentSource> sources) {
        long bytes = sources.stream().mapToLong(SegmentSource::length).sum();
        boolean large = share * slots >= SKEW && bytes >= MIN_BYTES;
        return large ? Math.max(1, Math.min(Math.min(slots, MAX_GROUPS), sources.size() / MIN_GROUP)) : 1;
    }

    /**
     * Starts the groups' threads if that is worth while.
     *
     * @param shape called by each thread, since a user's fold is for one thread
     */
    public static ParallelMerge of(
            List<SegmentSource> sources,
            double share,
            int slots,
            Callable<ShuffleShape<?, ?>> shape,
            DataSettings settings) {
        return inGroups(groups(share, slots, sources), sources, shape, settings);
    }

    static ParallelMerge inGroups(
            int groups, List<SegmentSource> sources, Callable<ShuffleShape<?, ?>> shape, DataSettings settings) {
        ParallelMerge all = new ParallelMerge();
        if (groups <= 1) {
            all.merged.addAll(sources);
            return all;
        }
        settings.share().need(groups * BlockPipe.MEMORY);
        int fanIn = Math.max(MIN_GROUP, settings.fanIn() / groups);
        DataSettings ofGroup = new DataSettings(
                settings.memoryBytes(), settings.scratch(), settings.share(), settings.foldArena(), fanIn);
        DaemonThreads factory = new DaemonThreads("merge-group");
        for (int group = 0; group < groups; group++) {
            int from = group * sources.size() / groups;
            int to = (group + 1) * sources.size() / groups;
            List<SegmentSource> part = List.copyOf(sources.subList(from, to));
            BlockPipe pipe = new BlockPipe();
            Thread thread = factory.newThread(() -> all.run(part, shape, ofGroup, pipe));
            all.threads.add(thread);
            all.merged.add(new SegmentSource.Opened(SegmentSource.UNKNOWN, pipe::out));
        }
        all.threads.forEach(Thread::start);
        return all;
    }

    private void run(
            List<SegmentSource> part, Callable<ShuffleShape<?, ?>> shape, DataSettings settings, BlockPipe pipe) {
        try {
            try {
                merge(part, shape.call(), settings, pipe);
            } catch (Exception | Error e) {
                pipe.fail(e);
            }
        } catch (IOException e) {
            Thread.currentThread().interrupt(); // the reader has stopped
        }
    }

    private <K, V> void merge(List<SegmentSource> part, ShuffleShape<K, V> shape, DataSettings settings, BlockPipe pipe)
            throws IOException {
        try (MultiPassMerge merge = new MultiPassMerge(part, shape, settings, new AttemptTimer())) {
            FoldedMerge<K, V> folded = new FoldedMerge<>(shape, merge.open());
            OutputStream out = pipe.in();
            SegmentWriter writer = new SegmentWriter(out);
            writer.begin();
            try {
                new SpillMerge<>(shape).write(folded, writer);
            } catch (RuntimeException | Error e) {
                failedKey = folded.decodedKey();
                throw e;
            }
            writer.end(0);
            out.close();
        }
    }

    /** The sources that the caller merges, in their order; each is to be opened once. */
    public List<SegmentSource> sources() {
        return merged;
    }

    /** The key for whose values a group's fold failed, or null. */
    public Object failedKey() {
        return failedKey;
    }

    /** Interrupts the groups' threads. A fold that ignores the interrupt keeps its thread. */
    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
        try {
            for (Thread thread : threads) {
                thread.join(TIMEOUT_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
