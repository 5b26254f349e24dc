package io.rondo.engine.executed.sort;

import io.rondo.engine.data.shuffle.RawKey;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.segment.SegmentWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Holds an attempt's records until they are spilled. Key and value are encoded at the arena's tail, an index entry
 * points to them, and the index is sorted by partition and key when the spill is written. The arena grows as far as
 * memory is granted, since merging spills costs more than gathering records from outside the cache.
 *
 * <p>An entry has three ints: the position of the key, its length, and the length of the value, which follows the key.
 */
public final class SortBuffer<K, V> {
    private static final int ENTRY = 3;
    /** Bytes for each entry in the index and in the arrays for sorting, which may take twice the first arena, or once a larger one. */
    private static final int ENTRY_MEMORY = 40;

    /** Few steps, since each leaves a large array behind. */
    private static final int GROWTH = 5;

    /** Records for each call: a method that is called often is compiled much sooner than one long loop. */
    private static final int STRIDE = 64;

    private final ShuffleShape<K, V> shape;
    private final DataSettings settings;
    private final Arena arena;
    private int maxEntries;
    private int[] index = new int[ENTRY * 1024];
    private int[] partitions = new int[1024];
    private int entries;

    public SortBuffer(ShuffleShape<K, V> shape, DataSettings settings) {
        this.shape = shape;
        this.settings = settings;
        this.arena = new Arena(shape.fold().isPresent() ? settings.foldArena() : settings.sortArena());
        this.maxEntries = 2 * arena.capacity() / ENTRY_MEMORY;
    }

    /** Returns false if there is no room; an empty buffer takes any record. If a codec throws, the buffer is unchanged. */
    public boolean add(K key, V value) {
        while (!addIfRoom(key, value)) {
            if (!enlarge()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Not for small records: they would fill the index and be merged anyway, and are sorted faster within the cache. Nor
     * for a fold, whose spills decide which values meet first.
     */
    private boolean enlarge() {
        if (shape.fold().isPresent() || arena.position < entries * ENTRY_MEMORY) {
            return false;
        }
        int largest = settings.largestSortArena();
        int step = Math.min(GROWTH * arena.capacity(), largest);
        int larger = step > largest / 2 ? largest : step;
        return enlargeTo(larger) || (step < larger && enlargeTo(step));
    }

    private boolean enlargeTo(int larger) {
        if (larger == arena.capacity() || !settings.share().acquire(2L * (larger - arena.capacity()))) {
            return false;
        }
        arena.enlarge(larger);
        maxEntries = Math.max(maxEntries, larger / ENTRY_MEMORY);
        long expected = (long) entries * larger / Math.max(1, arena.position);
        resizeIndex((int) Math.min(maxEntries, expected)); // at once, since each doubling leaves large arrays behind
        return true;
    }

    private boolean addIfRoom(K key, V value) {
        if (entries == maxEntries) {
            return false;
        }
        int start = arena.position;
        boolean added = false;
        try {
            arena.begin(entries == 0);
            shape.writeKey(key, arena);
            int keyLength = arena.position - start;
            shape.values().write(value, arena);
            int partition = key instanceof RawKey raw ? raw.partition : shape.partition(arena.bytes, start, keyLength);
            append(partition, start, keyLength, arena.position - start - keyLength);
            added = true;
        } catch (Arena.Full e) {
            // the buffer is full
        } finally {
            if (!added) {
                arena.position = start;
            }
        }
        return added;
    }

    private void resizeIndex(int room) {
        if (room > partitions.length) {
            partitions = Arrays.copyOf(partitions, room);
            index = Arrays.copyOf(index, ENTRY * room);
        }
    }

    private void append(int partition, int start, int keyLength, int valueLength) {
        if (entries == partitions.length) {
            resizeIndex(Math.min(maxEntries, 2 * entries));
        }
        partitions[entries] = partition;
        index[ENTRY * entries] = start;
        index[ENTRY * entries + 1] = keyLength;
        index[ENTRY * entries + 2] = valueLength;
        entries++;
    }

    boolean isEmpty() {
        return entries == 0;
    }

    /** The most bytes that the spill can take. */
    long encodedBound() {
        return arena.position + 16L * entries + 64L * shape.partitions();
    }

    /** Writes all records, sorted by partition and key. */
    public List<MapOutput.Segment> write(OutputStream out) throws IOException {
        KeySort.Keys keys = new KeySort.Keys() {
            @Override
            public byte[] bytes() {
                return arena.bytes;
            }

            @Override
            public int offset(int pointer) {
                return index[ENTRY * pointer];
            }

            @Override
            public int length(int pointer) {
                return index[ENTRY * pointer + 1];
            }

            @Override
            public int recordLength(int pointer) {
                return length(pointer) + index[ENTRY * pointer + 2];
            }
        };
        KeySort sort = KeySort.of(keys, shape.keys().order());
        PartitionBuckets buckets = PartitionBuckets.of(partitions, entries, shape.partitions());
        List<MapOutput.Segment> segments = new ArrayList<>();
        SegmentWriter writer = new SegmentWriter(out, settings.level());
        KeyPrefetch sorted = new KeyPrefetch(keys, buckets.pointers());
        long offset = 0;
        for (int partition = 0; partition < shape.partitions(); partition++) {
            int from = buckets.start(partition);
            int to = buckets.start(partition + 1);
            sort.sort(buckets.pointers(), from, to);
            writer.begin();
            for (int i = from; i < to; i += STRIDE) {
                write(sorted, i, Math.min(to, i + STRIDE), to, writer);
            }
            segments.add(writer.end(offset));
            offset += segments.get(partition).length();
        }
        return segments;
    }

    private void write(KeyPrefetch sorted, int from, int to, int end, SegmentWriter writer) throws IOException {
        for (int i = from; i < to; i++) {
            int entry = ENTRY * sorted.pointer(i, end);
            int keyAt = index[entry];
            int keyLength = index[entry + 1];
            writer.write(arena.bytes, keyAt, keyLength, arena.bytes, keyAt + keyLength, index[entry + 2]);
        }
    }

    /** Called after the last use. */
    void release() {
        arena.release();
        entries = 0;
    }

    public void clear() {
        arena.clear();
        entries = 0;
    }
}
