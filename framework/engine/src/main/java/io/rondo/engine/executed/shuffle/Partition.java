package io.rondo.engine.executed.shuffle;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.BucketReader;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.sort.KeyOrder;
import io.rondo.engine.executed.sort.Run;
import io.rondo.engine.executed.sort.Sorter;
import io.rondo.engine.executed.sort.StoredRun;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * A task's partition of a shuffle, which is read once: as chunks by bucket, or as batches by key. Nothing is read, and no
 * key compared, before the first of them is asked for. For one thread.
 */
public final class Partition implements Closeable {
    private final List<SegmentSource> segments;
    private final Order order;
    private final FlatRows flat;
    private final Codec<?> keys;
    private final UnaryOperator<ByteView> recoding;
    private final DataSettings settings;
    private final byte[] changes = new byte[Column.BATCH_ROWS];

    // Each is made when it is first needed.
    private BucketReader buckets;
    private Sorter sorter;
    private Run run;

    /** That of the last batch's last row; null before the first. */
    private byte[] lastKey;

    /** A key belongs to the present group if it shares this many bytes with the key before it. */
    private int groupLength;

    private Consumer<Object> watcher = piece -> {};
    private boolean keepsLists;
    private long rows;
    private long groups;
    private IOException failure;

    /** How the batches get their order. */
    public enum Order {
        AS_SENT,
        SORT,
        MERGE,
        /** A merge of rows that their senders have folded, and that may thus be very large. */
        MERGE_FOLDED
    }

    public Partition(List<SegmentSource> segments, Order order, FlatRows flat, Codec<?> keys, DataSettings settings) {
        this(segments, order, flat, keys, UnaryOperator.identity(), settings);
    }

    private Partition(
            List<SegmentSource> segments,
            Order order,
            FlatRows flat,
            Codec<?> keys,
            UnaryOperator<ByteView> recoding,
            DataSettings settings) {
        this.recoding = recoding;
        this.segments = segments;
        this.order = order;
        this.flat = flat;
        this.keys = keys;
        this.settings = settings;
    }

    /** @param segments in the order of their stages and tasks */
    public static Partition of(List<SegmentSource> segments, Shuffle shuffle, JobPlan plan, DataSettings settings) {
        ShuffleFormat format = shuffle.format(plan);
        FlatRows flat = FlatRows.of(shuffle, plan);
        if (format.receivedKeys().isPresent() && !shuffle.isAsofInColumns(plan)) {
            Codec<Object> keys = format.receivedKeys().get();
            return new Partition(
                    segments, Order.SORT, flat, keys, new KeyRecoding(flat.withLists(), format.keys(), keys), settings);
        }
        Order merge = format.fold().isPresent() ? Order.MERGE_FOLDED : Order.MERGE;
        Order order = shuffle.content() != Shuffle.Content.RECORDS && shuffle.content() != Shuffle.Content.BY_DIRECTORY
                ? Order.AS_SENT
                : shuffle.presorted() ? merge : Order.SORT;
        return new Partition(segments, order, flat, format.keys(), settings);
    }

    /** @param pieces sees each chunk or batch before the task does */
    public Partition watchedBy(Consumer<Object> pieces) {
        watcher = pieces;
        return this;
    }

    FlatRows flat() {
        return flat;
    }

    /** Lets the batches keep their {@linkplain FlatRows#withLists lists}. To be called before the first. */
    Partition withLists() {
        keepsLists = true;
        return this;
    }

    /** The next chunk, which is valid until the next call, or null after the last. */
    public ByteView nextChunk() throws IOException {
        check();
        buckets = buckets == null ? new BucketReader(segments, settings.fanIn()) : buckets;
        try {
            if (!buckets.next()) {
                return null;
            }
        } catch (IOException e) {
            failure = e;
            throw e;
        }
        rows += Chunks.rowsOf(buckets.chunk());
        watcher.accept(buckets.chunk());
        return buckets.chunk();
    }

    /** The bucket of that chunk. */
    public int bucket() {
        return buckets.bucket();
    }

    /** The next batch, which is valid until the next call, or null after the last. */
    public SortedBatch nextBatch() throws IOException {
        check();
        settings.progress().run();
        AttemptTimer.Work before = settings.timer()
                .switchTo(run == null && order == Order.SORT ? AttemptTimer.Work.SORTING : AttemptTimer.Work.MERGING);
        try {
            run = run == null ? open() : run;
            int count = run.next();
            if (sorter != null) {
                sorter.countRevoked();
            }
            return count == 0 ? null : withChanges(run.columns(), count);
        } catch (IOException e) {
            failure = e;
            throw e;
        } finally {
            settings.timer().switchTo(before);
        }
    }

    private Run open() throws IOException {
        if (order == Order.AS_SENT) {
            return new StoredRun(segments, flat.schema());
        }
        sorter = new Sorter(flat, keys, settings);
        Run sorted = order == Order.SORT
                ? sorter.sort(segments, recoding)
                : order == Order.MERGE ? sorter.merge(segments) : sorter.mergeFolded(segments);
        return flat.layout().values().isPacked() && !keepsLists ? new UngroupedRun(sorted) : sorted;
    }

    private SortedBatch withChanges(Column[] columns, int count) {
        Column all = columns[FlatRows.KEYS];
        changes[0] = lastKey == null ? beginGroup(all, 0) : change(lastKey, 0, lastKey.length, all, 0);
        for (int row = 1; row < count; row++) {
            changes[row] = all.numbers[row] == all.numbers[row - 1]
                    ? SortedBatch.SAME_KEY
                    : change(all.packed.bytes, all.start(row - 1), all.length(row - 1), all, row);
        }
        SortedBatch batch = new SortedBatch(columns, changes, count);
        watcher.accept(batch);
        lastKey = batch.key(count - 1);
        rows += count;
        long[] further = batch.further(flat);
        for (int row = 0; further != null && row < count; row++) {
            rows += further[row];
        }
        return batch;
    }

    private byte change(byte[] before, int start, int length, Column all, int row) {
        int shared = KeyOrder.mismatch(before, start, length, all.packed.bytes, all.start(row), all.length(row));
        return shared < 0 ? SortedBatch.SAME_KEY : shared >= groupLength ? SortedBatch.NEW_KEY : beginGroup(all, row);
    }

    private byte beginGroup(Column all, int row) {
        int length = keys.groupLength(all.packed.bytes, all.start(row), all.length(row));
        groupLength = length < all.length(row) ? length : Integer.MAX_VALUE;
        groups++;
        return SortedBatch.NEW_GROUP;
    }

    /** The rows of the chunks so far, or the records of the batches. */
    public long rows() {
        return rows;
    }

    /** The groups that have begun in the batches so far. */
    public long groups() {
        return groups;
    }

    /** The part of the rows that it has passed on, among those that it has read from the segments. */
    public double passedOn() {
        return sorter == null || sorter.rows() == 0 ? 1 : (double) rows / sorter.rows();
    }

    /** Throws an earlier failure to read. It may have passed through user code, but is not that code's failure. */
    public void check() throws IOException {
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public void close() throws IOException {
        Closeable open = sorter != null ? sorter : run != null ? run : buckets;
        try (open) {
            run = null;
        }
    }
}
