package io.rondo.engine.recorded.aggregate;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.FunctionCodec;
import io.rondo.engine.data.shuffle.TableHash;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.Arrays;
import java.util.Optional;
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
    static Statistic count(Codec<Object> values, Spills spills) {
        ByteOutput value = new ByteOutput(64);
        ByteOutput entry = new ByteOutput(64);
        return new Statistic(
                one -> {
                    value.position = 0;
                    values.write(one, value);
                    entry.position = 0;
                    entry.writeLength(value.position);
                    entry.write(value.bytes, 0, value.position);
                    return new DistinctValues(Arrays.copyOf(entry.bytes, entry.position), 1);
                },
                (left, right) -> ((DistinctValues) left).addAll((DistinctValues) right, spills),
                new FunctionCodec<>(
                        "set of " + values.name(),
                        false,
                        (state, out) -> ((DistinctValues) state).write(out, spills),
                        in -> read(in, spills)),
                Optional.empty(),
                state -> ((DistinctValues) state).result(spills),
                Statistic.ZERO,
                DataType.of(Long.class));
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

    private DistinctValues addAll(DistinctValues other, Spills spills) {
        if (other.count > 1 || other.spilled != null) {
            beginMerge(other.spilled, other.end, spills);
        }
        if (slots.length == 0) {
            slots = new long[Math.max(FIRST_SLOTS, 2 * Integer.highestOneBit(count + count / 2))];
            for (int from = 0, to; from < end; from = to) {
                to = endOfEntry(from);
                place(slot(hash(entries, from, to), from));
            }
        }
        for (int from = 0, to; from < other.end; from = to) {
            to = other.endOfEntry(from);
            add(other.entries, from, to);
        }
        return this;
    }

    private int endOfEntry(int start) {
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

    private void add(byte[] bytes, int from, int to) {
        int hash = hash(bytes, from, to);
        int mask = slots.length - 1;
        int index = hash & mask;
        for (; slots[index] != 0; index = (index + 1) & mask) {
            int known = startOf(slots[index]);
            if (hashOf(slots[index]) == hash && Arrays.equals(entries, known, endOfEntry(known), bytes, from, to)) {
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
