package io.rondo.engine.executed.sort;

import io.rondo.api.codec.ByteView;
import io.rondo.base.lifecycle.Closer;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.BucketReader;
import io.rondo.engine.executed.segment.PagedBytes;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.SegmentWriter;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.FlatRows;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Brings the rows of some segments into the order of their keys. Equal keys keep the order of their segments, and their
 * order within each. The batches that come out are the same with any amount of memory. For one thread and one use.
 *
 * <p>It loads a first megabyte, estimates from that what all rows will take, and asks for so much memory. If it gets
 * less, it sorts what fits, spills that as a run, and goes on. The runs are merged with the rows that are left in memory.
 * If a table needs that memory, a sorter that is loading spills at its next chunk, and sorted rows are revoked.
 *
 * <p>A row may take a good part of that memory, as the folded values of a large group do. Fewer rows are then loaded, and
 * fewer runs are merged at once.
 */
public final class Sorter implements Closeable {
    private static final long FIRST_BYTES = 1 << 20;

    /** The texts of a column lie in one array. */
    private static final long MAX_BYTES = 1L << 30;

    /** Later rows may be a little larger, or more, than the first ones suggest. */
    private static final double MARGIN = 1.1;

    /** The margins of the memory leave room for chunks up to about this size. */
    private static final int USUAL_CHUNK = 1 << 20;

    /** A larger one needs room for its copies: in a batch, and twice as it is encoded or decoded. */
    private static final int COPIES = 3;

    private final FlatRows flat;
    private final Codec<?> keys;
    private final DataSettings settings;
    private final Chunks chunks;
    private final Map<SegmentSource, PagedBytes> spills = new IdentityHashMap<>();

    /** What the share has granted beyond the settings' memory. */
    private long granted;

    private long rows;

    /** That of the runs, as far as it is known. */
    private int largestChunk;

    private Run result;

    /** Null unless rows have been sorted. */
    private RevocableRun inMemory;

    /** @param flat the rows; those that come out are {@linkplain FlatRows#withLists with lists} */
    public Sorter(FlatRows flat, Codec<?> keys, DataSettings settings) {
        this.flat = flat.withLists();
        this.keys = keys;
        this.settings = settings;
        this.chunks = new Chunks(this.flat.schema());
    }

    /** Sorts segments whose rows have any order. The result is closed with the sorter. */
    public Run sort(List<? extends SegmentSource> segments) throws IOException {
        return sort(segments, UnaryOperator.identity());
    }

    /** @param change is applied to each chunk before its rows are sorted */
    public Run sort(List<? extends SegmentSource> segments, UnaryOperator<ByteView> change) throws IOException {
        List<SegmentSource> runs = new ArrayList<>();
        Load load = new Load(segments.stream().mapToLong(SegmentSource::length).sum());
        try (BucketReader reader = new BucketReader(segments, 1)) {
            while (reader.next()) {
                settings.progress().run();
                boolean yields = granted > 0 && settings.share().isOverdrawn();
                int large = reader.chunk().length > USUAL_CHUNK ? reader.chunk().length : 0;
                if (yields || !load.coverArrays() || (load.isFull(large) && !load.grow(large))) {
                    runs.add(spill(new SortedRun(load.buffer, keys)));
                    load = new Load(load.expected - load.encoded);
                }
                if (yields) {
                    releaseGrant();
                }
                load.add(change.apply(reader.chunk()), reader.chunk().length);
                rows += Chunks.recordsOf(reader.chunk());
            }
        }
        if (largestChunk > USUAL_CHUNK) { // the merge needs the memory of the last rows
            runs.add(spill(new SortedRun(load.buffer, keys)));
            releaseGrant();
            return merge(runs);
        }
        keep(new SortedRun(load.buffer, keys));
        result = readingAhead(runs.isEmpty() ? inMemory : merged(fewEnough(runs), List.of(inMemory)));
        return result;
    }

    /** Hands the last rows and the grant over to a run that can be revoked. */
    private void keep(SortedRun last) {
        inMemory = new RevocableRun(last, granted, flat, settings);
        granted = 0;
        settings.share().register(inMemory);
        if (settings.share().isOverdrawn()) {
            inMemory.revoke();
        }
    }

    /** Gives the timer a spill that a revocation has caused, perhaps on another thread. */
    public void countRevoked() {
        if (inMemory != null) {
            inMemory.count(settings.timer());
        }
    }

    /** An order of the keys' own is the user's code, which stays on the task's thread. */
    private Run readingAhead(ComputedRun run) {
        return run instanceof MergedRun merge && merge.callsOrder() ? run : new ReadAheadRun(run);
    }

    private void releaseGrant() {
        settings.share().release(granted);
        granted = 0;
    }

    /** The same for segments of which each is sorted. */
    public Run merge(List<? extends SegmentSource> segments) throws IOException {
        result = readingAhead(merged(fewEnough(new ArrayList<>(segments)), List.of()));
        return result;
    }

    /** The same if a row may be as large as the table in which its sender has folded it. */
    public Run mergeFolded(List<? extends SegmentSource> segments) throws IOException {
        for (SegmentSource segment : segments) {
            if (segment.length() > USUAL_CHUNK) {
                settings.progress().run();
                largestChunk = Math.max(largestChunk, segment.largestChunk());
            }
        }
        return merge(segments);
    }

    /** The records that {@link #sort} has loaded. */
    public long rows() {
        return rows;
    }

    /** The rows that are sorted together. */
    private final class Load {
        final ColumnBuffer buffer = new ColumnBuffer(flat.width(), 0);

        /** The bytes of the chunks that were still to come when it began, and of those that it has. */
        final long expected;

        long encoded;
        private long maxBytes = Math.min(FIRST_BYTES, settings.memoryBytes() / 4);
        private int maxRows = Integer.MAX_VALUE;

        Load(long expected) {
            this.expected = expected;
        }

        void add(ByteView chunk, int bytesInSegment) {
            chunks.decode(chunk, buffer);
            encoded += bytesInSegment;
        }

        private long bytes() {
            return buffer.bytes() + (long) RowOrder.BYTES_PER_ROW * buffer.size();
        }

        /**
         * Asks for more memory if later rows were so unlike the first that some arrays have grown while others stay
         * empty. Returns false if there is too little for the arrays.
         */
        boolean coverArrays() {
            long excess = buffer.allocated() - FIRST_BYTES - (settings.memoryBytes() + granted) / 4 * 5;
            if (excess > 0 && !settings.share().acquire(excess)) {
                return false;
            }
            granted += Math.max(0, excess);
            return true;
        }

        /** @param large the bytes of the next chunk if it is unusually large, and else 0 */
        boolean isFull(int large) {
            return (encoded > 0 && bytes() + large > maxBytes) || buffer.size() > maxRows;
        }

        /** Returns false if there is too little memory to be worth new arrays. */
        boolean grow(int large) {
            long wanted = (long) Math.min(MAX_BYTES, MARGIN * bytes() * expected / encoded);
            long copies = (long) COPIES * large;
            granted += settings.share().acquireUpTo(Math.max(0, wanted + copies - settings.memoryBytes() - granted));
            maxBytes = Math.min(wanted, settings.memoryBytes() + granted - copies);
            double factor = (double) maxBytes / bytes();
            if (factor < MARGIN || bytes() + large > maxBytes) {
                return false;
            }
            buffer.reserveTimes(factor);
            maxRows = buffer.capacity() - Column.BATCH_ROWS;
            return true;
        }
    }

    /** Each open run holds a chunk, so fewer may be open if rows are large. */
    private int fanIn(int runs) {
        if (largestChunk <= USUAL_CHUNK) {
            return settings.fanIn();
        }
        long wanted = (long) (Math.min(runs, settings.fanIn()) + COPIES) * largestChunk;
        granted += settings.share().acquireUpTo(Math.max(0, wanted - settings.memoryBytes()));
        long fitting = (settings.memoryBytes() + granted) / largestChunk - COPIES;
        return (int) Math.max(2, Math.min(settings.fanIn(), fitting));
    }

    /** Merges neighbouring runs until all may be open at once. */
    private List<SegmentSource> fewEnough(List<SegmentSource> runs) throws IOException {
        int fanIn = fanIn(runs.size());
        while (runs.size() > fanIn) {
            MergeWindow step = MergeWindow.cheapest(
                    runs.stream().mapToLong(SegmentSource::length).toArray(), fanIn);
            List<SegmentSource> window = runs.subList(step.from(), step.to());
            SegmentSource longer = spill(merged(window, List.of()));
            for (SegmentSource run : window) {
                if (spills.containsKey(run)) {
                    spills.remove(run).close();
                }
            }
            window.clear();
            window.add(longer);
        }
        return runs;
    }

    private MergedRun merged(List<SegmentSource> stored, List<Run> others) {
        List<Run> all = new ArrayList<>();
        for (SegmentSource run : stored) {
            all.add(new StoredRun(List.of(run), flat.schema()));
        }
        all.addAll(others);
        return new MergedRun(all, flat.width(), keys.order());
    }

    private SegmentSource spill(ComputedRun sorted) throws IOException {
        AttemptTimer.Work before = settings.timer().switchTo(AttemptTimer.Work.SPILLING);
        PagedBytes file = PagedBytes.onDisk(settings.scratch());
        try (Run run = readingAhead(sorted)) {
            SegmentWriter.Written written = write(run, file);
            file.seal();
            spills.put(written.source(), file);
            largestChunk = Math.max(largestChunk, written.largestChunk());
            settings.timer().spilledSorted(file.inFile(), written.rows());
            settings.timer().switchTo(before);
            return written.source();
        } catch (IOException | RuntimeException | Error e) {
            file.close();
            throw e;
        }
    }

    /** Writes a run as a segment. */
    public SegmentWriter.Written write(Run run, PagedBytes target) throws IOException {
        SegmentWriter.Written written = write(run, flat, target, settings.progress());
        countRevoked();
        return written;
    }

    static SegmentWriter.Written write(Run run, FlatRows flat, PagedBytes target, Runnable progress)
            throws IOException {
        SegmentWriter segment = new SegmentWriter(target);
        Chunks chunks = new Chunks(flat.schema());
        for (int count = run.next(); count > 0; count = run.next()) {
            progress.run();
            segment.write(0, flat.encode(run.columns(), count, chunks));
        }
        return segment.end();
    }

    /** Returns the memory and deletes the spills. */
    @Override
    public void close() throws IOException {
        releaseGrant();
        Run open = result != null ? result : inMemory;
        try (Closer all = new Closer();
                open) {
            spills.values().forEach(all::add);
            result = null;
        }
    }
}
