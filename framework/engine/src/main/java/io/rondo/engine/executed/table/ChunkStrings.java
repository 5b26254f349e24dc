package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.Delimited;
import io.rondo.engine.data.shuffle.TableHash;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.ByteScan;
import java.util.Arrays;

/**
 * Writes and reads the strings of {@link Chunks}. It remembers short ones with their encodings from chunk to chunk, so a
 * column with few values is neither encoded nor decoded again. Its rows then share few objects, which stay in the
 * processor's cache and are equal at a glance. For one thread.
 */
final class ChunkStrings {
    /** A string begins with a slot to repeat, with this number more than a slot to keep it in, or with NOT_KEPT. */
    static final int SLOTS = 64;

    static final int SHORT = 32;
    private static final int NOT_KEPT = 2 * SLOTS;
    private static final int KNOWN = 1 << 11;

    private final Delimited<Object> codec;
    private final ByteOutput encoding = new ByteOutput(4 * SHORT);

    // By the hash of the string when writing, whose lowest bits are its slot. By that of the encoding when reading.
    // A short string has fewer than 127 bytes, so the first byte of its encoding is the length of all.
    private final String[] known = new String[KNOWN];
    private final byte[][] encodings = new byte[KNOWN][];

    /** By slot: the index in {@link #known} of the string that was written there, or -1. */
    private final int[] written = new int[SLOTS];

    private final String[] read = new String[SLOTS];
    private final int[] indexes = new int[Column.BATCH_ROWS];

    /** An instance either writes or reads. */
    ChunkStrings(Delimited<Object> codec) {
        this.codec = codec;
    }

    /** Returns the weight of the strings that are no repetitions. None is kept if hardly any of the first was repeated. */
    long write(Object[] objects, int[] rows, int from, int count, ByteOutput out) {
        Arrays.fill(written, -1);
        long weight = 0;
        for (int i = 0, repeated = 0; i < count; i++) {
            if (i == 0 || i == SLOTS) {
                int longest = i == 0 || repeated >= SLOTS / 16 ? SHORT : -1;
                findIndexes(objects, rows, from, i, i == 0 ? Math.min(count, SLOTS) : count, longest);
            }
            String text = (String) objects[rows[from + i]];
            int index = indexes[i];
            if (index < 0) {
                out.writeByte(NOT_KEPT);
                codec.write(text, out);
                weight += Schema.weigh(text);
                continue;
            }
            int slot = index & (SLOTS - 1);
            if (!text.equals(known[index])) {
                encoding.position = 0;
                codec.write(text, encoding);
                remember(index, text, encoding.bytes, 0);
                written[slot] = -1;
            }
            if (written[slot] == index) {
                out.writeByte(slot);
                repeated++;
            } else {
                written[slot] = index;
                out.writeByte(SLOTS + slot);
                out.write(encodings[index], 0, encodings[index][0]);
                weight += Schema.weigh(text);
            }
        }
        return weight;
    }

    /** A loop of its own, in which cache misses overlap. A string that is not kept gets -1. */
    private void findIndexes(Object[] objects, int[] rows, int from, int first, int end, int longest) {
        for (int i = first; i < end; i++) {
            indexes[i] = objects[rows[from + i]] instanceof String text && text.length() <= longest
                    ? (int) KeyHashes.mix(text.hashCode()) & (KNOWN - 1)
                    : -1;
        }
    }

    /** The copy has room to be moved as two words. */
    private void remember(int index, String text, byte[] bytes, int start) {
        known[index] = text;
        encodings[index] = Arrays.copyOfRange(bytes, start, start + Math.max(bytes[start], 2 * Long.BYTES));
    }

    void read(ByteInput in, Object[] objects, int at, int count) {
        for (int i = at; i < at + count; i++) {
            int first = in.bytes[in.position++] & 0xFF;
            if (first >= SLOTS && first < NOT_KEPT) {
                read[first - SLOTS] = readKept(in);
            }
            objects[i] = first < NOT_KEPT ? read[first & (SLOTS - 1)] : codec.read(in);
        }
    }

    private String readKept(ByteInput in) {
        int start = in.position;
        int length = in.bytes[start];
        int first = (int) TableHash.of(in.bytes, start, length) & (KNOWN - 2);
        for (int index = first; index < first + 2; index++) { // two places, so that two values do not evict each other
            byte[] bytes = encodings[index];
            if (bytes != null && bytes[0] == length && ByteScan.equal(bytes, 0, in.bytes, start, length)) {
                in.position += length;
                return known[index];
            }
        }
        known[first + 1] = known[first];
        encodings[first + 1] = encodings[first];
        remember(first, (String) codec.read(in), in.bytes, start);
        return known[first];
    }
}
