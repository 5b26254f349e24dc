package io.rondo.engine.executed.sort;

import io.rondo.api.Combiner;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.LongValueCodec;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.data.shuffle.TableHash;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.segment.SegmentWriter;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Holds records with a fold: one entry for each distinct key, in a hash table with open addressing. Each key is encoded
 * at the arena's tail: a new key stays there, and a known one is overwritten by the next.
 *
 * <p>A slot of the table is four adjacent longs, so that a lookup of a known key of up to 16 bytes reads one place in
 * memory and needs no loop over the bytes:
 *
 * <pre>
 * tag     hash:24 length:8 entry:32     length is at most 255; entry counts from 1, so a tag of 0 is a free slot
 * first   the key's first eight bytes, padded with zeros
 * second  the next eight bytes, padded likewise
 * value   the value if values are longs or doubles; other values are in FoldedObjects
 * </pre>
 *
 * Entries are numbered in the order of insertion, which is also the order of their keys in the arena.
 */
final class FoldBuffer<K, V> implements RecordBuffer<K, V> {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    /**
     * Bytes of the arena for each slot: with keys of 12 to 24 bytes, table and arena fill up at about the same time.
     */
    private static final int ARENA_PER_SLOT = 16;

    /** Longs in a slot, and their indexes. */
    private static final int SLOT = 4;

    private static final int FIRST = 1;
    private static final int SECOND = 2;
    private static final int VALUE = 3;
    /** Largest number of a key's bytes in its slot. */
    private static final int INLINE = 16;
    /** Masks for the lower 0 to 8 bytes of a long. */
    private static final long[] MASKS = {
        0, 0xFFL, 0xFFFFL, 0xFFFFFFL, 0xFFFFFFFFL, 0xFFFFFFFFFFL, 0xFFFFFFFFFFFFL, 0xFFFFFFFFFFFFFFL, -1L
    };

    /** The bits of a hash that are part of the tag; lower bits choose the slot. */
    private static final long HASH = -1L << 40;

    private static final int LONG_KEY = 255;

    /** The table starts with this size and grows by this factor, so that small tasks take little memory. */
    private static final int FIRST_SLOTS = 1024;

    private static final int GROWTH = 4;
    /** Objects may take this many times the arena's size. */
    private static final int OBJECT_SHARE = 2;
    /** Beyond so many bytes they get only half of its size, since their memory may be many times the estimate. */
    private static final int SMALL_OBJECTS = 4 << 20;

    /** A table of this size fits into a core's own cache. */
    private static final int OWN_CACHE_SLOTS = 1 << 14;

    /** Table and keys of this size fit into the cache that the cores share. */
    private static final int SHARED_CACHE_SLOTS = 1 << 19;
    /** A table outgrows the shared cache only if it has folded fewer records than this for each key. */
    private static final int GOOD_FOLDING = 2;

    private static final String DOUBLES = Codecs.value(Double.class).name();

    private final ShuffleShape<K, V> shape;
    private final boolean doubles;
    private final Combiner<V> fold;
    private final Arena arena;
    private final int maxSlots;
    private long[] table = {};
    private int mask;
    /** Number of entries that the table may hold. */
    private int capacity;
    /** Where each entry's key starts in the arena; the element after the last is the end of the last key. */
    private int[] keyAt = {};
    /** Each entry's slot. */
    private int[] slots = {};

    private final FoldedObjects<V> objects;
    private final int maxObjectBytes;
    private int entries;
    /** The records that were added since the buffer was empty. */
    private long records;

    FoldBuffer(ShuffleShape<K, V> shape, int arenaBytes) {
        this.shape = shape;
        this.fold = shape.fold().orElseThrow();
        this.arena = new Arena(arenaBytes);
        this.maxSlots = Integer.highestOneBit(Math.max(FIRST_SLOTS, arenaBytes / ARENA_PER_SLOT));
        this.doubles = shape.values().name().equals(DOUBLES);
        boolean primitive = doubles || shape.values() instanceof LongValueCodec;
        this.objects = primitive ? null : new FoldedObjects<>(fold, shape.values());
        this.maxObjectBytes = Math.max(arenaBytes / 2, Math.min(OBJECT_SHARE * arenaBytes, SMALL_OBJECTS));
        makeTable(FIRST_SLOTS);
    }

    /** Replaces the table by one with {@code count} slots, with the same entries. */
    private void makeTable(int count) {
        long[] before = table;
        table = new long[SLOT * count];
        mask = count - 1;
        capacity = count / 8 * 5;
        keyAt = Arrays.copyOf(keyAt, capacity + 1);
        slots = Arrays.copyOf(slots, capacity);
        if (objects != null) {
            objects.ensureCapacity(capacity);
        }
        for (int entry = 0; entry < entries; entry++) {
            int from = slots[entry];
            int start = keyAt[entry];
            long hash = hash(before[from + FIRST], before[from + SECOND], arena.bytes, start, keyAt[entry + 1] - start);
            int to = SLOT * ((int) hash & mask);
            while (table[to] != 0) {
                to = to + SLOT & table.length - 1;
            }
            System.arraycopy(before, from, table, to, SLOT);
            slots[entry] = to;
        }
    }

    @Override
    public boolean add(K key, V value) {
        if (objects != null && objects.held() > maxObjectBytes) {
            return false;
        }
        int start = arena.position;
        boolean added = false;
        records++;
        try {
            arena.begin(entries == 0);
            shape.keys().write(key, arena);
            int length = arena.position - start;
            arena.position = start;
            added = put(arena.bytes, start, length, hash(arena.bytes, start, length), value);
        } catch (Arena.Full e) {
            // the buffer is full
        } finally {
            if (!added) {
                arena.position = start; // removes the bytes of a key that was not added
            }
        }
        return added;
    }

    /**
     * The same for a key that is encoded elsewhere, with {@link Arena#SLACK} bytes after it.
     *
     * @param hash the key's {@link #hash(byte[], int, int)}
     */
    boolean add(byte[] bytes, int start, int length, long hash, V value) {
        if (objects != null && objects.held() > maxObjectBytes) {
            return false;
        }
        records++;
        try {
            return put(bytes, start, length, hash, value);
        } catch (Arena.Full e) {
            return false;
        }
    }

    /**
     * Adds a key, which may be at the arena's tail already, or folds its value into the existing entry. Returns false if
     * the key is new and there is no room.
     */
    private boolean put(byte[] bytes, int start, int length, long hash, V value) {
        long first = word(bytes, start, length);
        long second = word(bytes, start + 8, length - 8);
        long mark = hash & HASH | (long) Math.min(length, LONG_KEY) << 32;
        int slot = SLOT * ((int) hash & mask);
        for (long tag = table[slot]; tag != 0; tag = table[slot]) {
            long different = (tag ^ mark) >>> 32 | table[slot + FIRST] ^ first | table[slot + SECOND] ^ second;
            if (different == 0 && (length <= INLINE || sameRest((int) tag - 1, bytes, start, length))) {
                foldInto(slot, (int) tag - 1, value);
                return true;
            }
            slot = slot + SLOT & table.length - 1;
        }
        if (entries == capacity) {
            if (mask + 1 == maxSlots || mask + 1 == SHARED_CACHE_SLOTS && records > GOOD_FOLDING * (long) entries) {
                return false;
            }
            int grown = Math.min(maxSlots, GROWTH * (mask + 1));
            makeTable(mask + 1 < SHARED_CACHE_SLOTS ? Math.min(SHARED_CACHE_SLOTS, grown) : grown);
            return put(bytes, start, length, hash, value);
        }
        int entry = entries;
        if (bytes != arena.bytes) {
            arena.begin(entry == 0);
            arena.ensure(length);
            System.arraycopy(bytes, start, arena.bytes, arena.position, length);
        }
        if (objects == null) {
            table[slot + VALUE] = toBits(value);
        } else {
            objects.insert(entry, value);
        }
        table[slot] = mark | entry + 1;
        table[slot + FIRST] = first;
        table[slot + SECOND] = second;
        arena.position += length;
        keyAt[entry + 1] = arena.position;
        slots[entry] = slot;
        entries = entry + 1;
        return true;
    }

    /** Up to eight bytes, padded with zeros. */
    private static long word(byte[] bytes, int start, int length) {
        return (long) LONGS.get(bytes, start) & MASKS[Math.max(0, Math.min(length, 8))];
    }

    /** Whether the table is larger than a core's own cache. */
    boolean isLarge() {
        return mask >= OWN_CACHE_SLOTS;
    }

    /** Reads the slot of a hash into the cache. It may lie in two lines of the cache. */
    long touch(long hash) {
        int slot = SLOT * ((int) hash & mask);
        return table[slot] + table[slot + VALUE];
    }

    /** The hash of an encoded key, with {@link Arena#SLACK} bytes after it. */
    static long hash(byte[] bytes, int start, int length) {
        return hash(word(bytes, start, length), word(bytes, start + 8, length - 8), bytes, start, length);
    }

    private static long hash(long first, long second, byte[] bytes, int start, int length) {
        long hash = TableHash.add(TableHash.add(TableHash.SEED + length, first), second);
        return length <= INLINE ? hash : TableHash.add(hash, bytes, start + INLINE, length - INLINE);
    }

    /**
     * Compares the bytes after those in the slot. The last eight are compared at once, so they may overlap with earlier
     * ones.
     */
    private boolean sameRest(int entry, byte[] bytes, int start, int length) {
        int known = keyAt[entry];
        if (length >= LONG_KEY && keyAt[entry + 1] - known != length) {
            return false;
        }
        byte[] keys = arena.bytes;
        int last = length - 8;
        for (int i = INLINE; i < last; i += 8) {
            if ((long) LONGS.get(keys, known + i) != (long) LONGS.get(bytes, start + i)) {
                return false;
            }
        }
        return (long) LONGS.get(keys, known + last) == (long) LONGS.get(bytes, start + last);
    }

    private void foldInto(int slot, int entry, V value) {
        if (objects != null) {
            objects.fold(entry, value);
        } else if (doubles) {
            table[slot + VALUE] = toBits(fold.combine(fromBits(table[slot + VALUE]), value));
        } else {
            table[slot + VALUE] = foldLong(table[slot + VALUE], value);
        }
    }

    /** The compiler removes both boxes here. It would keep one of {@code Long.valueOf}, which may come from a cache. */
    @SuppressWarnings({"unchecked", "removal", "BoxedPrimitiveConstructor"})
    private long foldLong(long known, V value) {
        return (Long) fold.combine((V) new Long(known), value);
    }

    @Override
    public boolean isEmpty() {
        return entries == 0;
    }

    @Override
    public long encodedBound() {
        long values = objects == null ? 0 : 2 * objects.held();
        return arena.position + values + 32L * entries + 64L * shape.partitions();
    }

    @Override
    public List<MapOutput.Segment> write(OutputStream out) throws IOException {
        Keys keys = new Keys();
        int[] partitions = new int[entries];
        for (int i = 0; i < entries; i++) {
            partitions[i] = shape.partition(arena.bytes, keys.offset(i), keys.length(i));
        }
        PartitionBuckets buckets = PartitionBuckets.of(partitions, entries, shape.partitions());
        PointerSort sort = new PointerSort(keys);
        List<MapOutput.Segment> segments = new ArrayList<>();
        SegmentWriter writer = new SegmentWriter(out);
        ByteOutput value = new ByteOutput(64);
        KeyPrefetch sorted = new KeyPrefetch(keys, buckets.pointers());
        long offset = 0;
        long[] numbers = new long[objects == null ? entries : 0];
        for (int partition = 0; partition < shape.partitions(); partition++) {
            int from = buckets.start(partition);
            int to = buckets.start(partition + 1);
            sort.sort(buckets.pointers(), from, to);
            for (int i = from; i < to && objects == null; i++) { // a loop of its own, in which cache misses overlap
                numbers[i] = table[slots[buckets.pointers()[i]] + VALUE];
            }
            writer.begin();
            for (int i = from; i < to; i++) {
                int entry = sorted.pointer(i, to);
                value.position = 0;
                shape.values().write(objects == null ? fromBits(numbers[i]) : objects.get(entry), value);
                writer.write(arena.bytes, keys.offset(entry), keys.length(entry), value.bytes, 0, value.position);
            }
            segments.add(writer.end(offset));
            offset += segments.get(partition).length();
        }
        return segments;
    }

    @SuppressWarnings("unchecked")
    private V fromBits(long bits) {
        return (V) (doubles ? (Object) Double.longBitsToDouble(bits) : (Object) bits);
    }

    private long toBits(V value) {
        return doubles ? Double.doubleToRawLongBits((Double) value) : (Long) value;
    }

    /** The keys, by number of their entry. */
    private final class Keys implements KeySort.Keys {
        @Override
        public byte[] bytes() {
            return arena.bytes;
        }

        @Override
        public int offset(int entry) {
            return keyAt[entry];
        }

        @Override
        public int length(int entry) {
            return keyAt[entry + 1] - keyAt[entry];
        }
    }

    @Override
    public void clear() {
        arena.clear();
        Arrays.fill(table, 0);
        if (objects != null) {
            objects.clear(entries);
        }
        records = 0;
        entries = 0;
    }
}
