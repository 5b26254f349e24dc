package io.rondo.mapreduce.shuffle;

import io.rondo.engine.sort.KeySort;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.codec.EncodedOrder;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;

/**
 * Groups records by partition and by the bytes of their keys, so that only distinct keys have to be sorted. A record is
 * encoded at the end of one array, and stays there only as far as it is new. For one thread.
 *
 * <pre>
 * entry := partition keyLength lastRun key run       one for each distinct key
 * run   := nextRun repeats valueLength value         a value that a key got one or more times in a row
 * </pre>
 *
 * Numbers are ints, and entries and runs are named by their positions.
 */
final class KeyTable<K, V> implements KeySort.Keys {
    /** No run begins there, since an entry does. */
    static final int NO_RUN = 0;

    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final int PARTITION = 0;
    private static final int KEY_LENGTH = 4;
    private static final int LAST_RUN = 8;
    private static final int KEY = 12;

    private static final int NEXT_RUN = 0;
    private static final int REPEATS = 4;
    private static final int VALUE_LENGTH = 8;
    private static final int VALUE = 12;

    /** The odd number next to 2^64 divided by the golden ratio, which spreads each bit over those above it. */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;
    /** Bytes for each key in the slots, and in the arrays for sorting. */
    private static final int KEY_MEMORY = 48;

    private final RecordEncoder<K, V> encoder;
    private final ByteOutput arena = new ByteOutput(4 << 10);
    /** Open addressing. The upper half is a key's hash, the lower its entry plus one; 0 is a free slot. */
    private long[] slots = new long[256];
    /** In the order of their first records. */
    private int[] entries = new int[slots.length / 2];

    private int keys;
    private int end;

    KeyTable(RecordEncoder<K, V> encoder) {
        this.encoder = encoder;
    }

    /** If the record cannot be serialized, the table is unchanged. */
    void add(K key, V value, int partition) throws IOException {
        int entry = end;
        arena.position = entry;
        skip(KEY);
        encoder.writeKey(key, arena);
        int run = arena.position;
        skip(VALUE);
        encoder.writeValue(value, arena);
        arena.ensure(Long.BYTES); // so that any byte can be read as the first of a word
        int keyLength = run - entry - KEY;
        int valueLength = arena.position - run - VALUE;

        int hash = hash(entry + KEY, keyLength, partition);
        int mask = slots.length - 1;
        int slot = hash & mask;
        for (long taken; (taken = slots[slot]) != 0; slot = (slot + 1) & mask) {
            int known = (int) taken - 1;
            if ((int) (taken >>> Integer.SIZE) == hash
                    && get(known + KEY_LENGTH) == keyLength
                    && get(known + PARTITION) == partition
                    && same(known + KEY, entry + KEY, keyLength)) {
                addValue(known, run + VALUE, valueLength);
                return;
            }
        }
        slots[slot] = (long) hash << Integer.SIZE | (entry + 1);
        set(entry + PARTITION, partition);
        set(entry + KEY_LENGTH, keyLength);
        addKey(entry, run, valueLength);
    }

    private void skip(int count) {
        arena.ensure(count);
        arena.position += count;
    }

    private void addKey(int entry, int run, int valueLength) {
        endWithRun(entry, run, valueLength);
        entries[keys++] = entry;
        if (keys == entries.length) {
            grow();
        }
    }

    private void addValue(int entry, int valueAt, int valueLength) {
        int last = get(entry + LAST_RUN);
        if (get(last + VALUE_LENGTH) == valueLength && same(last + VALUE, valueAt, valueLength)) {
            set(last + REPEATS, get(last + REPEATS) + 1);
        } else {
            System.arraycopy(arena.bytes, valueAt, arena.bytes, end + VALUE, valueLength);
            set(last + NEXT_RUN, end);
            endWithRun(entry, end, valueLength);
        }
    }

    private void endWithRun(int entry, int run, int valueLength) {
        set(entry + LAST_RUN, run);
        set(run + NEXT_RUN, NO_RUN);
        set(run + REPEATS, 1);
        set(run + VALUE_LENGTH, valueLength);
        end = run + VALUE + valueLength;
    }

    private void grow() {
        long[] old = slots;
        slots = new long[2 * old.length];
        entries = Arrays.copyOf(entries, slots.length / 2);
        int mask = slots.length - 1;
        for (long taken : old) {
            if (taken != 0) {
                int slot = (int) (taken >>> Integer.SIZE) & mask;
                while (slots[slot] != 0) {
                    slot = (slot + 1) & mask;
                }
                slots[slot] = taken;
            }
        }
    }

    private int hash(int at, int length, int partition) {
        long hash = (long) partition << Integer.SIZE | length;
        int done = 0;
        for (; length - done >= Long.BYTES; done += Long.BYTES) {
            hash = mix(hash, word(at + done));
        }
        hash = mix(hash, word(at + done) & firstBytes(length - done));
        return (int) (hash * SPREAD >>> Integer.SIZE);
    }

    private static long mix(long hash, long word) {
        long product = (hash ^ word) * SPREAD;
        return product ^ product >>> Integer.SIZE;
    }

    private boolean same(int a, int b, int length) {
        int done = 0;
        for (; length - done >= Long.BYTES; done += Long.BYTES) {
            if (word(a + done) != word(b + done)) {
                return false;
            }
        }
        return ((word(a + done) ^ word(b + done)) & firstBytes(length - done)) == 0;
    }

    /** The mask for up to seven bytes of a word. */
    private static long firstBytes(int count) {
        return (1L << Byte.SIZE * count) - 1;
    }

    private long word(int at) {
        return (long) WORDS.get(arena.bytes, at);
    }

    private int get(int at) {
        return (int) INTS.get(arena.bytes, at);
    }

    private void set(int at, int number) {
        INTS.set(arena.bytes, at, number);
    }

    boolean isEmpty() {
        return keys == 0;
    }

    /** About the bytes that the records take. */
    long memory() {
        return end + (long) keys * KEY_MEMORY;
    }

    void clear() {
        Arrays.fill(slots, 0);
        keys = 0;
        end = 0;
    }

    /** The entries by partition and key. Keys that tie are in the order of their first records. */
    int[] sorted(int partitions, Optional<EncodedOrder> order) {
        int[] places = new int[partitions + 1];
        for (int i = 0; i < keys; i++) {
            places[partition(entries[i]) + 1]++;
        }
        for (int partition = 1; partition < partitions; partition++) {
            places[partition] += places[partition - 1];
        }
        int[] sorted = new int[keys];
        for (int i = 0; i < keys; i++) {
            sorted[places[partition(entries[i])]++] = entries[i];
        }
        KeySort sort = KeySort.of(this, order);
        for (int partition = 0; partition < partitions; partition++) {
            sort.sort(sorted, partition == 0 ? 0 : places[partition - 1], places[partition]);
        }
        return sorted;
    }

    /** Sends all records as they are, and clears the table. */
    void drainTo(Sender sender) {
        for (int i = 0; i < keys; i++) {
            int entry = entries[i];
            for (int run = firstRun(entry); run != NO_RUN; run = nextRun(run)) {
                for (int left = repeats(run); left > 0; left--) {
                    sender.send(
                            partition(entry),
                            bytes(),
                            offset(entry),
                            length(entry),
                            valueOffset(run),
                            valueLength(run));
                }
            }
        }
        clear();
    }

    @Override
    public byte[] bytes() {
        return arena.bytes;
    }

    @Override
    public int offset(int entry) {
        return entry + KEY;
    }

    @Override
    public int length(int entry) {
        return get(entry + KEY_LENGTH);
    }

    int partition(int entry) {
        return get(entry + PARTITION);
    }

    int firstRun(int entry) {
        return offset(entry) + length(entry);
    }

    int nextRun(int run) {
        return get(run + NEXT_RUN);
    }

    int repeats(int run) {
        return get(run + REPEATS);
    }

    int valueOffset(int run) {
        return run + VALUE;
    }

    int valueLength(int run) {
        return get(run + VALUE_LENGTH);
    }
}
