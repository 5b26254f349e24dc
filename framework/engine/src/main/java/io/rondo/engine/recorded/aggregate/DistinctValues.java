package io.rondo.engine.recorded.aggregate;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.FunctionCodec;
import io.rondo.engine.data.loop.ColumnFold;
import io.rondo.engine.data.loop.StateRows;
import io.rondo.engine.data.shuffle.TableHash;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.ByteScan;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The different values of a group, encoded as keys are, so that values are equal if keys would be. Two arrays hold them
 * all: one has the entries, each a length and an encoding, and the other is a hash table with open addressing.
 *
 * <p>The table is made only when a value is added. So the set of a single value, or one that was read in order to be
 * added to another, is no more than its bytes.
 *
 * <p>A value that has spilled may be added again. The repetitions are found at the end, by a sort of all values.
 */
final class DistinctValues extends KeptValues {
    /** A little less than the limit for a component of a record. */
    private static final int MAX_BYTES = 1_000_000_000;

    private static final long[] NO_TABLE = {};
    private static final int FIRST_SLOTS = 8;

    /** Begins the encoding of a set that has spilled. Any other begins with its count, which is at least 1. */
    private static final int SPILLED = 0;

    private byte[] entries;
    private int end;
    private int count;
    /** A slot has an entry's hash in its upper half, and its offset plus 1 in the lower; 0 if it is free. */
    private long[] slots = NO_TABLE;

    private DistinctValues(byte[] entries, int count) {
        this.entries = entries;
        this.end = entries.length;
        this.count = count;
    }

    /** For one thread. */
    static Statistic count(DataType type, Spills spills) {
        Codec<Object> values = Codecs.key(type);
        Additions additions = new Additions(type.type(), values);
        Statistic count = Statistic.<DistinctValues>ofStates(
                additions::alone,
                (left, right) -> left.addAll(right, additions, spills),
                new FunctionCodec<>(
                        "set of " + values.name(), false, (set, out) -> set.write(out, spills), in -> read(in, spills)),
                set -> set.result(spills),
                Statistic.ZERO,
                DataType.of(Long.class));
        boolean inPlace = type.type() == String.class || type.type() == Long.class || type.type() == Integer.class;
        return inPlace ? count.with(additions) : count;
    }

    /** Adds several entries at a time, to one set or to many, so that the processor waits for their cache misses at once. */
    private static final class Additions extends ColumnFold {
        private static final int AT_ONCE = 64;
        private static final int MAX_BYTES_AT_ONCE = 1 << 16;

        private final Codec<Object> codec;
        private final ByteOutput value = new ByteOutput(64);
        private final ByteOutput encoded = new ByteOutput(64);

        private final DistinctValues[] sets = new DistinctValues[AT_ONCE];
        private final int[] hashes = new int[AT_ONCE];
        private final long[] found = new long[AT_ONCE];

        /** Where each entry starts; the element after the last is the end of the last. */
        private final int[] starts = new int[AT_ONCE + 1];

        @SuppressWarnings("unused") // see Column.readAhead
        private long touched;

        Additions(Class<?> type, Codec<Object> codec) {
            super(type);
            this.codec = codec;
        }

        DistinctValues alone(Object one) {
            encoded.position = 0;
            encode(one);
            DistinctValues set = new DistinctValues(Arrays.copyOf(encoded.bytes, encoded.position), 1);
            encoded.discard();
            return set;
        }

        private void encode(Object one) {
            value.position = 0;
            codec.write(one, value);
            encoded.writeLength(value.position);
            encoded.write(value.bytes, 0, value.position);
            value.discard();
        }

        @Override
        public void add(Column values, int[] rows, int[] groups, int count, StateRows.State states) {
            for (int i = 0; i < count; ) {
                encoded.position = 0;
                starts[0] = 0;
                int some = 0;
                for (; some < AT_ONCE && i < count && encoded.position < MAX_BYTES_AT_ONCE; i++) {
                    encode(values.get(rows[i], type()));
                    sets[some] = (DistinctValues) states.columns()[0].objects[groups[i]];
                    starts[++some] = encoded.position;
                }
                add(encoded.bytes, some);
                encoded.discard();
            }
        }

        void addAll(DistinctValues set, DistinctValues other) {
            for (int from = 0, some; from < other.end; from = starts[some]) {
                starts[0] = from;
                for (some = 0; some < AT_ONCE && starts[some] < other.end; some++) {
                    sets[some] = set;
                    starts[some + 1] = other.endOfEntry(starts[some]);
                }
                add(other.entries, some);
            }
        }

        private void add(byte[] bytes, int count) {
            for (int i = 0; i < count; i++) {
                sets[i].requireTable();
                hashes[i] = hash(bytes, starts[i], starts[i + 1]);
            }
            for (int i = 0; i < count; i++) {
                found[i] = sets[i].slots[hashes[i] & (sets[i].slots.length - 1)];
            }
            long sum = 0;
            for (int i = 0; i < count; i++) {
                sum += sets[i].end == 0 ? 0 : sets[i].entries[Math.max(0, startOf(found[i]))];
            }
            touched += sum;
            for (int i = 0; i < count; i++) {
                sets[i].add(bytes, starts[i], starts[i + 1], hashes[i]);
                sets[i] = null;
            }
        }
    }

    private long result(Spills spills) {
        if (spilled == null) {
            return count;
        }
        spill(spills);
        long distinct = spilled.countDistinct();
        spilled.delete();
        return distinct;
    }

    private DistinctValues addAll(DistinctValues other, Additions additions, Spills spills) {
        if (other.count > 1 || other.spilled != null) {
            beginMerge(other.spilled, other.end, spills);
        }
        requireTable();
        additions.addAll(this, other);
        return this;
    }

    private void requireTable() {
        if (slots.length == 0) {
            slots = new long[Math.max(FIRST_SLOTS, 2 * Integer.highestOneBit(count + count / 2))];
            for (int from = 0, to; from < end; from = to) {
                to = endOfEntry(from);
                place(slot(hash(entries, from, to), from));
            }
        }
    }

    private int endOfEntry(int start) {
        if (entries[start] >= 0) {
            return start + 1 + entries[start];
        }
        ByteInput in = new ByteInput().reset(entries, start, end - start);
        int length = in.readLength();
        return in.position + length;
    }

    private static int hash(byte[] bytes, int from, int to) {
        return (int) TableHash.of(bytes, from, to - from);
    }

    private static long slot(int hash, int start) {
        return (long) hash << Integer.SIZE | (start + 1);
    }

    private static int hashOf(long slot) {
        return (int) (slot >>> Integer.SIZE);
    }

    private static int startOf(long slot) {
        return (int) slot - 1;
    }

    private void add(byte[] bytes, int from, int to, int hash) {
        int mask = slots.length - 1;
        int index = hash & mask;
        for (; slots[index] != 0; index = (index + 1) & mask) {
            int known = startOf(slots[index]);
            if (hashOf(slots[index]) == hash
                    && to - from <= end - known
                    && ByteScan.equal(entries, known, bytes, from, to - from)) { // with the lengths
                return;
            }
        }
        slots[index] = slot(hash, end);
        append(bytes, from, to - from);
        if (++count > slots.length / 4 * 3) {
            long[] before = slots;
            slots = new long[2 * before.length];
            for (long slot : before) {
                if (slot != 0) {
                    place(slot);
                }
            }
        }
    }

    /** Enters an entry that the table does not have. */
    private void place(long slot) {
        int mask = slots.length - 1;
        int index = hashOf(slot) & mask;
        while (slots[index] != 0) {
            index = (index + 1) & mask;
        }
        slots[index] = slot;
    }

    private void append(byte[] bytes, int from, int length) {
        if (length > entries.length - end) {
            if (length > MAX_BYTES - end) {
                throw new IllegalStateException("The different values of a few rows take more than 1 GB, too much for"
                        + " countDistinct. Count a hash of each value, or use approximateDistinct.");
            }
            entries = Arrays.copyOf(entries, Math.min(MAX_BYTES, end + Math.max(length, end)));
        }
        System.arraycopy(bytes, from, entries, end, length);
        end += length;
    }

    @Override
    public long spillableBytes() {
        return entries.length + (long) Long.BYTES * slots.length;
    }

    @Override
    Stream<ByteView> inMemory() {
        ByteView entry = new ByteView();
        return IntStream.iterate(0, from -> from < end, this::endOfEntry)
                .mapToObj(from -> entry.set(entries, from, endOfEntry(from) - from));
    }

    @Override
    void clearMemory() {
        entries = new byte[0];
        end = 0;
        count = 0;
        slots = NO_TABLE;
    }

    private void write(ByteOutput out, Spills spills) {
        if (spilled != null) {
            out.writeLength(SPILLED);
            out.writeLength(spills.numberOf(spilled));
        }
        out.writeLength(count);
        out.write(entries, 0, end);
    }

    private static DistinctValues read(ByteInput in, Spills spills) {
        int first = in.readLength();
        SpilledValues spilled = first == SPILLED ? spills.withNumber(in.readLength()) : null;
        int count = first == SPILLED ? in.readLength() : first;
        byte[] entries = Arrays.copyOfRange(in.bytes, in.position, in.limit);
        in.position = in.limit;
        DistinctValues values = new DistinctValues(entries, count);
        values.spilled = spilled;
        return values;
    }
}
