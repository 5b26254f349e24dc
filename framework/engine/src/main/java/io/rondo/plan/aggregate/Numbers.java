package io.rondo.plan.aggregate;

import io.rondo.api.IllegalPlan;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.codec.DataType;
import io.rondo.plan.codec.ValueCodec;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** All numbers of a group, for an exact percentile. */
final class Numbers implements Accumulator {
    /** So many take 1 GiB, the limit for a component of a record. */
    private static final int MAX_COUNT = 1 << 27;

    private double[] numbers;
    private int count;

    private Numbers(double... numbers) {
        this.numbers = numbers;
        this.count = numbers.length;
    }

    static Statistic percentile(double fraction) {
        if (!(fraction >= 0 && fraction <= 1)) {
            throw new IllegalPlan("percentile(…, " + fraction + "): give a fraction from 0 to 1, such as 0.95.");
        }
        return new Statistic(
                one -> new Numbers(((Number) one).doubleValue()),
                (left, right) -> ((Numbers) left).addAll((Numbers) right),
                new ValueCodec<>("numbers", (state, out) -> ((Numbers) state).write(out), Numbers::read),
                Optional.empty(),
                state -> ((Numbers) state).at(fraction),
                null,
                DataType.of(Double.class));
    }

    private Numbers addAll(Numbers other) {
        int all = count + other.count;
        if (all > numbers.length) {
            if (all > MAX_COUNT) {
                throw new IllegalStateException("A group has more than " + MAX_COUNT + " numbers, too many for an exact"
                        + " percentile. Take it of a sample, or count how often each rounded number occurs.");
            }
            numbers = Arrays.copyOf(numbers, Math.min(MAX_COUNT, Math.max(all, count + count / 2 + 3)));
        }
        System.arraycopy(other.numbers, 0, numbers, count, other.count);
        count = all;
        return this;
    }

    /** Interpolates between the two nearest numbers, as PostgreSQL does. NaN is the largest number. */
    private double at(double fraction) {
        Arrays.sort(numbers, 0, count);
        double rank = fraction * (count - 1);
        double below = numbers[(int) Math.floor(rank)];
        double above = numbers[(int) Math.ceil(rank)];
        if (below == above) {
            return below;
        }
        double share = rank - Math.floor(rank);
        double distance = above - below;
        return Double.isInfinite(distance) ? (1 - share) * below + share * above : below + share * distance;
    }

    @Override
    public long memory() {
        return OVERHEAD + (long) Double.BYTES * numbers.length;
    }

    private void write(ByteOutput out) {
        int length = count * Double.BYTES;
        out.ensure(length);
        ByteBuffer.wrap(out.bytes, out.position, length).asDoubleBuffer().put(numbers, 0, count);
        out.position += length;
    }

    private static Numbers read(ByteInput in) {
        double[] numbers = new double[in.remaining() / Double.BYTES];
        ByteBuffer.wrap(in.bytes, in.position, in.remaining()).asDoubleBuffer().get(numbers);
        in.position = in.limit;
        return new Numbers(numbers);
    }
}
