package io.rondo.engine.recorded.aggregate;

import io.rondo.api.Function1;
import io.rondo.engine.data.loop.ColumnFold;
import io.rondo.engine.recorded.aggregate.Sums.Wide;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;

/** Means and deviations. Whole numbers and decimals are added exactly, so their mean is rounded only once. */
final class Means {
    /** A double holds all whole numbers up to this one. */
    static final long EXACT_DOUBLES = 1L << 53;

    /** More bits than a double has, and fewer than a long. */
    private static final int QUOTIENT_BITS = 60;

    private Means() {}

    /** The count and the sum of some numbers. */
    interface Total {
        long count();

        /** @throws ArithmeticException if it is not finite */
        BigDecimal sum();

        double mean();
    }

    record OfDoubles(long count, double floating) implements Total {
        OfDoubles plus(OfDoubles other) {
            return new OfDoubles(count + other.count, floating + other.floating);
        }

        @Override
        public BigDecimal sum() {
            return decimal(floating);
        }

        @Override
        public double mean() {
            return floating / count;
        }
    }

    /** The sum is a {@link Wide}. */
    record OfLongs(long count, long high, long low) implements Total {
        static OfLongs of(long number) {
            return new OfLongs(1, number >> 63, number);
        }

        OfLongs plus(OfLongs other) {
            return new OfLongs(count + other.count, high + other.high + Wide.carry(low, other.low), low + other.low);
        }

        @Override
        public BigDecimal sum() {
            return new BigDecimal(new Wide(high, low).toBigInteger());
        }

        @Override
        public double mean() {
            boolean small = new Wide(high, low).fitsLong() && -EXACT_DOUBLES <= low && low <= EXACT_DOUBLES;
            return small ? (double) low / count : quotient(sum(), count);
        }
    }

    record OfDecimals(long count, BigDecimal sum) implements Total {
        OfDecimals plus(OfDecimals other) {
            return new OfDecimals(count + other.count, sum.add(other.sum));
        }

        @Override
        public double mean() {
            return quotient(sum, count);
        }
    }

    /**
     * For numbers whose class is not known beforehand: the sums of the three other totals.
     *
     * @param decimals null if there were none
     */
    record OfAny(long count, double floating, long high, long low, BigDecimal decimals) implements Total {
        static OfAny of(Number number) {
            boolean isWhole = number instanceof Long
                    || number instanceof Integer
                    || number instanceof Short
                    || number instanceof Byte;
            long whole = isWhole ? number.longValue() : 0;
            BigDecimal decimal = number instanceof BigDecimal same
                    ? same
                    : number instanceof BigInteger large ? new BigDecimal(large) : null;
            return new OfAny(1, isWhole || decimal != null ? 0 : number.doubleValue(), whole >> 63, whole, decimal);
        }

        OfAny plus(OfAny other) {
            BigDecimal both = decimals == null
                    ? other.decimals
                    : other.decimals == null ? decimals : decimals.add(other.decimals);
            return new OfAny(
                    count + other.count,
                    floating + other.floating,
                    high + other.high + Wide.carry(low, other.low),
                    low + other.low,
                    both);
        }

        @Override
        public BigDecimal sum() {
            BigDecimal primitives = new OfLongs(count, high, low).sum().add(decimal(floating));
            return decimals == null ? primitives : primitives.add(decimals);
        }

        @Override
        public double mean() {
            if (!Double.isFinite(floating) || (decimals == null && (high | low) == 0)) {
                return floating / count;
            }
            return decimals == null && floating == 0 ? new OfLongs(count, high, low).mean() : quotient(sum(), count);
        }
    }

    /**
     * Merged as in Chan, Golub and LeVeque (1979), which stays accurate for numbers far from zero.
     *
     * @param squares the sum of squared differences from the mean
     */
    record Moments(long count, double sum, double squares) {
        Moments plus(Moments other) {
            double distance = other.sum / other.count - sum / count;
            long all = count + other.count;
            return new Moments(
                    all, sum + other.sum, squares + other.squares + distance * distance * count * other.count / all);
        }

        /** Adds the bits of a double to one whose components lie side by side. */
        static void add(long[] states, int at, long number) {
            Moments both = new Moments(
                            states[at],
                            Double.longBitsToDouble(states[at + 1]),
                            Double.longBitsToDouble(states[at + 2]))
                    .plus(new Moments(1, Double.longBitsToDouble(number), 0));
            states[at] = both.count;
            states[at + 1] = Double.doubleToLongBits(both.sum);
            states[at + 2] = Double.doubleToLongBits(both.squares);
        }

        Double deviation() {
            return count == 1 ? null : Math.sqrt(squares / (count - 1));
        }
    }

    /** @param numbers a class that all numbers belong to */
    static Statistic asDouble(Class<?> numbers) {
        return of(numbers, Total::mean, Double.class);
    }

    /** @param numbers a class that all numbers belong to */
    static Statistic asDecimal(Class<?> numbers, int scale) {
        return of(numbers, total -> rounded(total, scale), BigDecimal.class);
    }

    private static Statistic of(Class<?> numbers, Function1<Total, ?> finish, Class<?> result) {
        if (numbers == Double.class || numbers == Float.class) {
            Statistic mean = Statistic.immutable(
                    OfDoubles.class,
                    numbers == Double.class
                            ? one -> new OfDoubles(1, (Double) one)
                            : one -> new OfDoubles(1, (Float) one),
                    OfDoubles::plus,
                    finish,
                    result);
            return numbers == Float.class
                    ? mean
                    : mean.with(ColumnFold.of(numbers, (states, at, number) -> {
                        states[at]++;
                        Sums.addDouble(states, at + 1, number);
                    }));
        } else if (numbers == Long.class || numbers == Integer.class) {
            return Statistic.immutable(
                            OfLongs.class,
                            numbers == Long.class ? one -> OfLongs.of((Long) one) : one -> OfLongs.of((Integer) one),
                            OfLongs::plus,
                            finish,
                            result)
                    .with(ColumnFold.of(numbers, (states, at, number) -> {
                        states[at]++;
                        Wide.add(states, at + 1, number);
                    }));
        } else if (numbers == BigDecimal.class) {
            return Statistic.immutable(
                    OfDecimals.class, one -> new OfDecimals(1, (BigDecimal) one), OfDecimals::plus, finish, result);
        }
        return Statistic.immutable(OfAny.class, one -> OfAny.of((Number) one), OfAny::plus, finish, result);
    }

    /** @param numbers a class that all numbers belong to */
    static Statistic deviation(Class<?> numbers) {
        Statistic deviation = Statistic.immutable(
                Moments.class,
                one -> new Moments(1, ((Number) one).doubleValue(), 0),
                Moments::plus,
                Moments::deviation,
                Double.class);
        return numbers == Double.class ? deviation.with(ColumnFold.of(numbers, Moments::add)) : deviation;
    }

    static BigDecimal rounded(Total total, int scale) {
        return total.sum().divide(BigDecimal.valueOf(total.count()), scale, RoundingMode.HALF_UP);
    }

    private static BigDecimal decimal(double sum) {
        if (!Double.isFinite(sum)) {
            throw new ArithmeticException("The sum of the numbers is " + sum
                    + ", so their mean is no decimal. Filter such numbers out, or use mean in place of decimalMean.");
        }
        return BigDecimal.valueOf(sum);
    }

    /**
     * The double nearest to a quotient. It divides whole numbers, scaled so that the quotient has more bits than a
     * double, and sets the last bit if there is a remainder; so the conversion sees a tie only where there is one.
     */
    private static double quotient(BigDecimal sum, long count) {
        BigDecimal plain = sum.scale() < 0 ? sum.setScale(0) : sum;
        BigInteger dividend = plain.unscaledValue().abs();
        BigInteger divisor = BigInteger.TEN.pow(plain.scale()).multiply(BigInteger.valueOf(count));
        int shift = QUOTIENT_BITS + divisor.bitLength() - dividend.bitLength();
        BigInteger[] division =
                dividend.shiftLeft(Math.max(shift, 0)).divideAndRemainder(divisor.shiftLeft(Math.max(-shift, 0)));
        long bits = division[0].longValue() | division[1].signum();
        return sum.signum() * Math.scalb((double) bits, -shift);
    }
}
