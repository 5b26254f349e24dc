package io.rondo.engine.recorded.aggregate;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.FunctionCodec;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.nio.ByteBuffer;
import java.nio.DoubleBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * All numbers of a group, for an exact percentile. They are held in blocks, so that a large group needs neither one huge
 * array nor copies of it.
 */
final class Numbers implements Accumulator {
    private static final int BLOCK = 1 << 15;
    private static final int SORTED_AT_ONCE = 8;
    private static final int MAX_ROUNDS = 48;

    private List<double[]> fullBlocks = List.of();
    /** The last block, which grows to its full size. */
    private double[] tail;

    private int inTail;

    private Numbers(double... numbers) {
        this.tail = numbers;
        this.inTail = numbers.length;
    }

    static Statistic percentile(double fraction) {
        if (!(fraction >= 0 && fraction <= 1)) {
            throw new IllegalPlan("percentile(…, " + fraction + "): give a fraction from 0 to 1, such as 0.95.");
        }
        return new Statistic(
                one -> new Numbers(((Number) one).doubleValue()),
                (left, right) -> ((Numbers) left).addAll((Numbers) right),
                new FunctionCodec<>("numbers", false, (state, out) -> ((Numbers) state).write(out), Numbers::read),
                Optional.empty(),
                state -> ((Numbers) state).at(fraction),
                Statistic.NULL,
                DataType.of(Double.class));
    }

    /** It lets neither the state of a single row nor its array escape, so that the JIT compiler allocates none. */
    private Numbers addAll(Numbers other) {
        if (other.inTail == 1 && other.fullBlocks.isEmpty()) {
            if (inTail == tail.length) {
                makeRoom(1);
            }
            tail[inTail++] = other.tail[0];
        } else {
            addAll(other.fullBlocks, other.tail, other.inTail);
        }
        return this;
    }

    private void addAll(List<double[]> blocks, double[] numbers, int count) {
        blocks.forEach(this::addFull);
        for (int done = 0; done < count; ) {
            if (inTail == tail.length) {
                makeRoom(count - done);
            }
            int part = Math.min(count - done, tail.length - inTail);
            System.arraycopy(numbers, done, tail, inTail, part);
            inTail += part;
            done += part;
        }
    }

    private void makeRoom(int wanted) {
        if (inTail == BLOCK) {
            addFull(tail);
            tail = new double[BLOCK];
            inTail = 0;
        } else {
            tail = Arrays.copyOf(tail, Math.min(BLOCK, inTail + Math.max(wanted, inTail + 2)));
        }
    }

    private void addFull(double[] block) {
        if (fullBlocks.isEmpty()) {
            fullBlocks = new ArrayList<>();
        }
        fullBlocks.add(block);
    }

    /** Interpolates between the two nearest numbers, as PostgreSQL does. NaN is the largest number. */
    private double at(double fraction) {
        if (!fullBlocks.isEmpty()) {
            fullBlocks.forEach(Arrays::sort);
            Arrays.sort(tail, 0, inTail);
        }
        double rank = fraction * ((long) BLOCK * fullBlocks.size() + inTail - 1);
        double below = withRank((long) Math.floor(rank));
        double above = withRank((long) Math.ceil(rank));
        if (below == above) {
            return below;
        }
        double share = rank - Math.floor(rank);
        double distance = above - below;
        return Double.isInfinite(distance) ? (1 - share) * below + share * above : below + share * distance;
    }

    /**
     * The number that would have this index if the sorted blocks were merged. It is the smallest double that more than
     * {@code rank} numbers are at or below, which a bisection of all doubles finds in 64 rounds.
     */
    private double withRank(long rank) {
        if (fullBlocks.isEmpty()) {
            return select((int) rank);
        }
        long low = flipNegative(Double.doubleToLongBits(Double.NEGATIVE_INFINITY));
        long high = Double.doubleToLongBits(Double.NaN);
        while (low < high) {
            long middle = low + ((high - low) >>> 1);
            double bound = Double.longBitsToDouble(flipNegative(middle));
            long count = countUpTo(bound, tail, inTail);
            for (double[] block : fullBlocks) {
                count += countUpTo(bound, block, BLOCK);
            }
            if (count > rank) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return Double.longBitsToDouble(flipNegative(low));
    }

    /** Quickselect (Hoare, 1961) within the last block. It sorts what is left when the pivots have been poor too often. */
    private double select(int rank) {
        int from = 0;
        int to = inTail;
        for (int rounds = 0; to - from > SORTED_AT_ONCE && rounds < MAX_ROUNDS; rounds++) {
            long pivot = sortable(tail[(from + to) >>> 1]);
            int below = moveToFront(from, to, pivot - 1);
            if (rank < below) {
                to = below;
                continue;
            }
            from = below > from ? below : moveToFront(from, to, pivot);
            if (rank < from) {
                return tail[rank];
            }
        }
        Arrays.sort(tail, from, to);
        return tail[rank];
    }

    /** Moves the numbers of a range that are at most the bound to its start, without a branch, and returns their end. */
    private int moveToFront(int from, int to, long bound) {
        int end = from;
        for (int i = from; i < to; i++) {
            double number = tail[i];
            tail[i] = tail[end];
            tail[end] = number;
            end += sortable(number) <= bound ? 1 : 0;
        }
        return end;
    }

    private static long sortable(double number) {
        return flipNegative(Double.doubleToLongBits(number));
    }

    /** Turns the bits of doubles into longs that have their order, and back. */
    private static long flipNegative(long bits) {
        return bits ^ (bits >> (Long.SIZE - 1) & Long.MAX_VALUE);
    }

    private static int countUpTo(double bound, double[] sorted, int length) {
        int low = 0;
        int high = length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Double.compare(sorted[middle], bound) > 0) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    @Override
    public boolean knowsMemory() {
        return true;
    }

    @Override
    public long memory() {
        return OVERHEAD + Double.BYTES * ((long) BLOCK * fullBlocks.size() + tail.length);
    }

    private void write(ByteOutput out) {
        fullBlocks.forEach(block -> write(block, BLOCK, out));
        write(tail, inTail, out);
    }

    private static void write(double[] numbers, int count, ByteOutput out) {
        int length = count * Double.BYTES;
        out.ensure(length);
        ByteBuffer.wrap(out.bytes, out.position, length).asDoubleBuffer().put(numbers, 0, count);
        out.position += length;
    }

    private static Numbers read(ByteInput in) {
        DoubleBuffer all =
                ByteBuffer.wrap(in.bytes, in.position, in.remaining()).asDoubleBuffer();
        in.position = in.limit;
        Numbers numbers = new Numbers(new double[all.remaining() % BLOCK]);
        all.get(numbers.tail);
        while (all.hasRemaining()) {
            double[] block = new double[BLOCK];
            all.get(block);
            numbers.addFull(block);
        }
        return numbers;
    }
}
