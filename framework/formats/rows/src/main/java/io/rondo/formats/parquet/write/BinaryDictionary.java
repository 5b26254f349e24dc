package io.rondo.formats.parquet.write;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.shuffle.TableHash;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.ByteScan;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Numbers the distinct values of a column of bytes in the order in which they come. A hash table with linear probing. */
final class BinaryDictionary {
    /** The bytes of an entry in the arrays below. */
    private static final int ENTRY_MEMORY = 100;

    private static final int FIRST_ENTRIES = 32;

    /** Slots for each entry at least. A sparse table spares most lookups a mispredicted branch. */
    private static final int SPREAD = 4;

    /** A shorter value lies wholly in its key. */
    private static final int KEY_BYTES = 2 * Long.BYTES;

    /** By the length of a short value, the masks that leave it of two words. */
    private static final long[] MASKS = IntStream.range(0, 2 * KEY_BYTES)
            .map(i -> Math.max(0, i / 2 - i % 2 * Long.BYTES))
            .mapToLong(bytes -> bytes >= Long.BYTES ? -1 : (1L << Byte.SIZE * bytes) - 1)
            .toArray();

    private static final int MAX_CODES = 1 << 15;
    private static final int GOLDEN_RATIO = 0x9E3779B9;

    /** The values in plain form, one after the other. */
    final ByteOutput entries = new PageBuffer();

    /** Where each entry begins; the element after the last is the end of the last entry. */
    private int[] starts = new int[FIRST_ENTRIES + 1];

    private int size;

    /** An id plus one; 0 if the slot is free. */
    private int[] slots = new int[FIRST_ENTRIES * SPREAD];

    /** Two words for each entry: a short value with its length in the last byte, or the hash and the negated length of another. */
    private long[] keys = new long[2 * FIRST_ENTRIES];

    /** Strings or enums and their ids, by their codes or hash codes. Readers give a repeated text as one object, which needs no encoding. */
    private Object[] recent = new Object[slots.length];

    private int[] recentIds = new int[recent.length];

    /** The {@link Column#strings} that stand for the last dictionary of a reader, and the ids of its entries. */
    private String[] source;

    private int[] sourceIds;

    /** By the codes of a reader's dictionary: an id plus one, or 0. The caller fills it in. Null if the texts have no codes. */
    int[] idsByCode(Column texts) {
        if (texts.strings != null && texts.strings != source) {
            source = texts.strings;
            sourceIds = new int[source.length];
        }
        return texts.strings == null ? null : sourceIds;
    }

    int size() {
        return size;
    }

    int start(int id) {
        return starts[id];
    }

    /** The id of a value, or -1. */
    int find(byte[] bytes, int start, int length) {
        long first = firstWord(bytes, start, length);
        long second = secondWord(bytes, start, length);
        int[] table = slots;
        for (int slot = hash(first, second); ; slot++) {
            int id = table[slot & (table.length - 1)] - 1;
            if (id < 0
                    || (((keys[2 * id] ^ first) | (keys[2 * id + 1] ^ second)) == 0
                            && (length < KEY_BYTES
                                    || ByteScan.equal(
                                            entries.bytes, starts[id] + Integer.BYTES, bytes, start, length)))) {
                return id;
            }
        }
    }

    /**
     * Puts the ids of some listed texts into {@code ids}, from 0 on, and -1 where it does not find one at once. Each step
     * is a short loop over all rows, so that the processor waits for many cache misses at once.
     */
    void findAll(Column texts, int[] rows, int from, int count, int[] ids, long[] words) {
        byte[] bytes = texts.packed.bytes;
        boolean anyLong = false;
        for (int i = 0; i < count; i++) {
            int start = texts.start(rows[from + i]);
            int length = texts.length(rows[from + i]);
            if ((start | length) < 0 || start > bytes.length - length) { // a null has any span
                words[2 * i + 1] = Long.MIN_VALUE; // which no entry has
            } else if (length < KEY_BYTES && start <= bytes.length - KEY_BYTES) {
                words[2 * i] = ByteScan.word(bytes, start) & MASKS[2 * length];
                words[2 * i + 1] = (ByteScan.word(bytes, start + Long.BYTES) & MASKS[2 * length + 1])
                        | (long) length << (Long.SIZE - Byte.SIZE);
            } else {
                words[2 * i] = firstWord(bytes, start, length);
                words[2 * i + 1] = secondWord(bytes, start, length);
                anyLong = true;
            }
            ids[i] = hash(words[2 * i], words[2 * i + 1]) & (slots.length - 1);
        }
        for (int i = 0; i < count; i++) {
            ids[i] = slots[ids[i]] - 1;
        }
        for (int i = 0; i < count; i++) {
            int key = 2 * Math.max(0, ids[i]);
            long difference = (keys[key] ^ words[2 * i]) | (keys[key + 1] ^ words[2 * i + 1]);
            ids[i] |= (int) ((difference | -difference) >> (Long.SIZE - 1));
        }
        if (anyLong) {
            confirm(texts, rows, from, count, ids, words);
        }
    }

    /** The key of a long text has only its hash. The first loop brings the entries into the cache. */
    private void confirm(Column texts, int[] rows, int from, int count, int[] ids, long[] words) {
        byte[] known = entries.bytes;
        for (int i = 0; size > 0 && i < count; i++) {
            words[2 * i] = known[starts[Math.max(0, ids[i])]];
        }
        for (int i = 0; i < count; i++) {
            int row = rows[from + i];
            if (ids[i] >= 0
                    && !ByteScan.equal(
                            known,
                            starts[ids[i]] + Integer.BYTES,
                            texts.packed.bytes,
                            texts.start(row),
                            texts.length(row))) {
                ids[i] = -1;
            }
        }
    }

    private static long firstWord(byte[] bytes, int start, int length) {
        return length < Long.BYTES
                ? ByteScan.partialWord(bytes, start, length)
                : length < KEY_BYTES ? ByteScan.word(bytes, start) : TableHash.of(bytes, start, length);
    }

    private static long secondWord(byte[] bytes, int start, int length) {
        if (length >= KEY_BYTES) {
            return -length;
        }
        long rest = length < Long.BYTES ? 0 : ByteScan.partialWord(bytes, start + Long.BYTES, length - Long.BYTES);
        return rest | (long) length << (Long.SIZE - Byte.SIZE);
    }

    private static int hash(long first, long second) {
        return (int) TableHash.add(TableHash.add(TableHash.SEED, first), second);
    }

    /** The id of the value that has just been appended to the entries. It is taken off again unless it is new. */
    int idOfLast() {
        int start = starts[size] + Integer.BYTES;
        int known = find(entries.bytes, start, entries.position - start);
        if (known < 0) {
            return addLast();
        }
        entries.position = starts[size];
        return known;
    }

    /** The same for a value that is known to be new. */
    int addLast() {
        int start = starts[size] + Integer.BYTES;
        keys[2 * size] = firstWord(entries.bytes, start, entries.position - start);
        keys[2 * size + 1] = secondWord(entries.bytes, start, entries.position - start);
        link(size++);
        starts[size] = entries.position;
        if (size * SPREAD == slots.length) {
            grow();
        }
        return size - 1;
    }

    private void link(int id) {
        int slot = hash(keys[2 * id], keys[2 * id + 1]);
        while (slots[slot & (slots.length - 1)] != 0) {
            slot++;
        }
        slots[slot & (slots.length - 1)] = id + 1;
    }

    private void grow() {
        slots = new int[2 * slots.length];
        keys = Arrays.copyOf(keys, 2 * keys.length);
        starts = Arrays.copyOf(starts, 2 * size + 1);
        for (int id = 0; id < size; id++) {
            link(id);
        }
    }

    /** Remembers the id of a row's string. */
    void remember(Column strings, int row, int id) {
        // Many codes may stand for few values, as the rows of a join's table do.
        int codes = strings.codes == null ? 0 : 2 * Integer.highestOneBit((int) strings.codes[row] & (MAX_CODES - 1));
        if (recent.length < Math.max(slots.length, codes)) {
            recent = new Object[Math.max(slots.length, codes)];
            recentIds = new int[recent.length];
        }
        recent[recentSlot(strings, row)] = strings.objects[row];
        recentIds[recentSlot(strings, row)] = id;
    }

    /** Puts the ids of the listed rows into {@code ids} while they are remembered objects. Returns how many are. */
    int findRecent(Column strings, int[] rows, int from, int to, int[] ids, int at) {
        int i = strings.codes == null
                ? from
                : findByCodes(strings.objects, strings.codes, rows, from, to, ids, at - from);
        for (; i < to && strings.objects[rows[i]] != null; i++) {
            int slot = recentSlot(strings, rows[i]);
            if (recent[slot] != strings.objects[rows[i]]) {
                break;
            }
            ids[at + i - from] = recentIds[slot];
        }
        return i - from;
    }

    /** The same in a shorter loop. Returns where it has stopped. */
    private int findByCodes(Object[] strings, long[] codes, int[] rows, int from, int to, int[] ids, int shift) {
        Object[] known = recent;
        int[] knownIds = recentIds;
        for (int i = from; i < to; i++) {
            int row = rows[i];
            int slot = (int) codes[row] & (known.length - 1);
            if (known[slot] != strings[row] || strings[row] == null) {
                return i;
            }
            ids[i + shift] = knownIds[slot];
        }
        return to;
    }

    /** Whether a row's object, which is not null, is remembered. With codes, the object is not touched. */
    boolean isRecent(Column strings, int row) {
        return recent[recentSlot(strings, row)] == strings.objects[row];
    }

    private int recentSlot(Column strings, int row) {
        return strings.codes != null
                ? (int) strings.codes[row] & (recent.length - 1)
                : strings.objects[row].hashCode() * GOLDEN_RATIO >>> Integer.numberOfLeadingZeros(recent.length - 1);
    }

    /** It follows from the values alone, whatever form they came in. */
    long memory() {
        return memory(entries.position, size);
    }

    static long memory(long bytes, int count) {
        return 2 * bytes + (long) ENTRY_MEMORY * count;
    }
}
