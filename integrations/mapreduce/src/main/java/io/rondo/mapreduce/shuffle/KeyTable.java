package io.rondo.mapreduce.shuffle;

import io.rondo.engine.data.codec.EncodedOrder;
import io.rondo.engine.data.shuffle.TableHash;
import io.rondo.engine.executed.sort.KeySort;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;

/**
 * Groups records by partition and by the bytes of their keys, so that only distinct keys have to be sorted. A record is
 * encoded at the end of one array, and stays there only as far as it is new. Records are looked up in batches, so that
 * their misses of the cache overlap. For one thread.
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

    /** Bytes for each key in the slots, and in the arrays for sorting. */
    private static final int KEY_MEMORY = 48;

    private static final int BATCH = 64;
    /** The bytes of an entry with a word and a number, which may reach into a second line of the cache. */
    private static final int SHORT_ENTRY = 36;

    private final RecordEncoder<K, V> encoder;
    private final ByteOutput arena = new ByteOutput(4 << 10);
    /** Open addressing. The upper half is a key's hash, the lower its entry plus one; 0 is a free slot. */
    private long[] slots = new long[256];
    /** In the order of their first records. */
    private int[] entries = new int[slots.length / 2];

    private int keys;
    /** Where the batch begins, each of whose records is an entry of its own. */
    private int end;

    private final int[] hashes = new int[BATCH];
    private final int[] candidates = new int[BATCH];
    private int batched;
    private int batchEnd;
    /** The sum of the bytes that were read ahead. Without it, the compiler would not read them. */
    @SuppressWarnings("unused")
    private int touched;

    KeyTable(RecordEncoder<K, V> encoder) {
        this.encoder = encoder;
    }

    /** If the record cannot be serialized, the table is unchanged. */
    void add(K key, V value, int partition) throws IOException {
        int entry = batchEnd;
        arena.position = entry;
        skip(KEY);
        encoder.writeKey(key, arena);
        int run = arena.position;
        skip(VALUE);
        encoder.writeValue(value, arena);
        arena.ensure(Long.BYTES); // so that any byte can be read as the first of a word
        set(entry + PARTITION, partition);
        set(entry + KEY_LENGTH, run - entry - KEY);
        set(run + VALUE_LENGTH, arena.position - run - VALUE);
        batchEnd = arena.position;
        if (++batched == BATCH) {
            insertBatch();
        }
    }

    private void skip(int count) {
        arena.ensure(count);
        arena.position += count;
    }

    private void insertBatch() {
        readAhead();
        for (int i = 0, record = end; i < batched; i++) {
            int next = after(record);
            insert(record, hashes[i]);
            record = next;
        }
        batched = 0;
        batchEnd = end;
    }

    /** Hashes the keys of the batch, and brings the slots and entries that they will meet into the cache. */
    private void readAhead() {
        for (int i = 0, record = end; i < batched; i++, record = after(record)) {
            hashes[i] = hash(offset(record), length(record), partition(record));
        }
        for (int i = 0; i < batched; i++) {
            candidates[i] = (int) slots[hashes[i] & (slots.length - 1)];
        }
        byte[] bytes = arena.bytes;
        int sum = 0;
        for (int i = 0; i < batched; i++) {
            sum += bytes[candidates[i]] + bytes[Math.min(candidates[i] + SHORT_ENTRY, end)];
        }
        touched += sum;
    }

    private int after(int record) {
        int run = firstRun(record);
        return valueOffset(run) + valueLength(run);
    }

    private void insert(int record, int hash) {
        int keyLength = length(record);
        int run = firstRun(record);
        int mask = slots.length - 1;
        int slot = hash & mask;
        for (long taken; (taken = slots[slot]) != 0; slot = (slot + 1) & mask) {
            int known = (int) taken - 1;
            if ((int) (taken >>> Integer.SIZE) == hash
                    && length(known) == keyLength
                    && partition(known) == partition(record)
                    && same(offset(known), offset(record), keyLength)) {
                addValue(known, valueOffset(run), valueLength(run));
                return;
            }
        }
        slots[slot] = (long) hash << Integer.SIZE | (end + 1);
        addKey(record);
    }

    private void addKey(int record) {
        int entry = end;
        System.arraycopy(arena.bytes, record, arena.bytes, entry, after(record) - record);
        endWithRun(entry, firstRun(entry), valueLength(firstRun(entry)));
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
        return (int) TableHash.add(TableHash.SEED + partition, arena.bytes, at, length);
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
        return batchEnd == 0;
    }

    /** About the bytes that the records take. */
    long memory() {
        return batchEnd + (long) keys * KEY_MEMORY;
    }

    void clear() {
        Arrays.fill(slots, 0);
        keys = 0;
        end = 0;
        batchEnd = 0;
    }

    /** The entries of each partition, by key. Keys that tie are in the order of their first records. */
    int[][] sorted(int partitions, Optional<EncodedOrder> order) {
        insertBatch();
        int[] counts = new int[partitions];
        for (int i = 0; i < keys; i++) {
            counts[partition(entries[i])]++;
        }
        int[][] sorted = Arrays.stream(counts).mapToObj(int[]::new).toArray(int[][]::new);
        for (int i = keys - 1; i >= 0; i--) {
            int partition = partition(entries[i]);
            sorted[partition][--counts[partition]] = entries[i];
        }
        KeySort sort = KeySort.of(this, order);
        for (int[] ofPartition : sorted) {
            sort.sort(ofPartition, 0, ofPartition.length);
        }
        return sorted;
    }

    /** Sends all records as they are, and clears the table. */
    void drainTo(Sender sender) {
        insertBatch();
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

    @Override
    public int recordLength(int entry) {
        return length(entry) + VALUE;
    }

    private int partition(int entry) {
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
