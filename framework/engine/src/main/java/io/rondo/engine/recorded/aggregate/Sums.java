package io.rondo.engine.recorded.aggregate;

import static io.rondo.engine.recorded.aggregate.Statistic.SAME;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.loop.ColumnFold;
import java.math.BigDecimal;
import java.math.BigInteger;

/** Sums in the type of their numbers. The states are wider than that type, so that only the total must fit it. */
final class Sums {
    private Sums() {}

    /** A whole number of 128 bits in two's complement. No sum of longs overflows it. */
    record Wide(long high, long low) {
        static Wide of(long number) {
            return new Wide(number >> 63, number);
        }

        Wide plus(Wide other) {
            return new Wide(high + other.high + carry(low, other.low), low + other.low);
        }

        /** Adds to one whose components lie side by side. */
        static void add(long[] states, int at, long number) {
            Wide sum = new Wide(states[at], states[at + 1]).plus(of(number));
            states[at] = sum.high;
            states[at + 1] = sum.low;
        }

        /** 1 if the unsigned sum needs a 65th bit, else 0 (Hacker's Delight, 2-16). */
        static long carry(long left, long right) {
            return ((left & right) | ((left | right) & ~(left + right))) >>> 63;
        }

        boolean fitsLong() {
            return high == low >> 63;
        }

        BigInteger toBigInteger() {
            long signOfLow = low >> 63;
            return BigInteger.valueOf(high - signOfLow).shiftLeft(Long.SIZE).add(BigInteger.valueOf(low));
        }
    }

    static Statistic of(Class<?> type) {
        if (type == Integer.class) {
            return Statistic.immutable(
                            Long.class, one -> ((Integer) one).longValue(), Math::addExact, Sums::toInt, type)
                    .with(ColumnFold.of(type, (states, at, number) -> states[at] = Math.addExact(states[at], number)));
        } else if (type == Long.class) {
            return Statistic.immutable(Wide.class, one -> Wide.of((Long) one), Wide::plus, Sums::toLong, type)
                    .with(ColumnFold.of(type, Wide::add));
        } else if (type == Float.class) {
            return Statistic.immutable(
                    Double.class, one -> ((Float) one).doubleValue(), Double::sum, Double::floatValue, type);
        } else if (type == Double.class) {
            return Statistic.immutable(Double.class, SAME, Double::sum, SAME, type)
                    .with(ColumnFold.of(type, Sums::addDouble));
        } else if (type == BigInteger.class) {
            return Statistic.immutable(BigInteger.class, SAME, BigInteger::add, SAME, type);
        } else if (type == BigDecimal.class) {
            return Statistic.immutable(BigDecimal.class, SAME, BigDecimal::add, SAME, type);
        }
        throw new IllegalPlan(
                "sum cannot add values of " + type.getName() + ". Let its function return a long or a double.");
    }

    /** Both doubles are their bits. */
    static void addDouble(long[] states, int at, long number) {
        states[at] = Double.doubleToLongBits(Double.longBitsToDouble(states[at]) + Double.longBitsToDouble(number));
    }

    private static int toInt(long sum) {
        if (sum != (int) sum) {
            throw new ArithmeticException(
                    "The sum " + sum + " does not fit an int. Let the function of sum return a long.");
        }
        return (int) sum;
    }

    private static long toLong(Wide sum) {
        if (!sum.fitsLong()) {
            throw new ArithmeticException("The sum " + sum.toBigInteger()
                    + " does not fit a long. Let the function of sum return a BigInteger.");
        }
        return sum.low();
    }
}
