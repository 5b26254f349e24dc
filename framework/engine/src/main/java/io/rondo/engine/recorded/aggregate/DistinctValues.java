package io.rondo.engine.recorded.aggregate;

import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.FunctionCodec;
import io.rondo.engine.data.shuffle.TableHash;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.Arrays;
import java.util.Optional;

/**
 * The different values of a group, encoded as keys are, so that values are equal if keys would be. Two arrays hold them
 * all: one has the entries, each a length and an encoding, and the other is a hash table with open addressing.
 *
 * <p>The table is made only when a value is added. So the set of a single value, or one that was read in order to be
 * added to another, is no more than its bytes.
 */
final class DistinctValues implements Accumulator {
    /** A little less than the limit for a component of a record. */
    private static final int MAX_BYTES = 1_000_000_000;

    private static final long[] NO_TABLE = {};
    private static final int FIRST_SLOTS = 8;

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
    static Statistic count(Codec<Object> values) {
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
                (left, right) -> ((DistinctValues) left).addAll((DistinctValues) right),
                new FunctionCodec<>(
                        "set of " + values.name(),
                        false,
                        (state, out) -> ((DistinctValues) state).write(out),
                        DistinctValues::read),
                Optional.empty(),
                state -> (long) ((DistinctValues) state).count,
                Statistic.ZERO,
                DataType.of(Long.class));
    }

    private DistinctValues addAll(DistinctValues other) {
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
                throw new IllegalStateException("The different values of a group take more than 1 GB, too much for"
                        + " countDistinct beside other aggregates. Compute it on its own, or use approximateDistinct.");
            }
            entries = Arrays.copyOf(entries, Math.min(MAX_BYTES, end + Math.max(length, end)));
        }
        System.arraycopy(bytes, from, entries, end, length);
        end += length;
    }

    @Override
    public boolean knowsMemory() {
        return true;
    }

    @Override
    public long memory() {
        return OVERHEAD + entries.length + (long) Long.BYTES * slots.length;
    }

    private void write(ByteOutput out) {
        out.writeLength(count);
        out.write(entries, 0, end);
    }

    private static DistinctValues read(ByteInput in) {
        int count = in.readLength();
        byte[] entries = Arrays.copyOfRange(in.bytes, in.position, in.limit);
        in.position = in.limit;
        return new DistinctValues(entries, count);
    }
}
