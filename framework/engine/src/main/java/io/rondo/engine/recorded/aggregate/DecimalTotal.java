package io.rondo.engine.recorded.aggregate;

import io.rondo.api.Aggregate;
import io.rondo.api.Function1;
import io.rondo.engine.data.codec.ResultTypes;
import io.rondo.engine.recorded.aggregate.Means.OfDecimals;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * The count and the exact sum of decimals, as primitives while that has no more than 18 digits. The sum is {@code
 * unscaled} times ten to the power of minus {@code scale}, plus the rest. It has the largest scale of its numbers.
 *
 * @param rest what has not fitted a long; null if there is none
 */
public record DecimalTotal(long count, long unscaled, int scale, BigDecimal rest) {
    private static final int LONG_DIGITS = 18;
    private static final long OVERFLOW = Long.MIN_VALUE;

    /** Empty unless the aggregate adds decimals. */
    static Optional<Statistic> of(Aggregate<?, ?> aggregate) {
        if (ResultTypes.declared(aggregate.of()) != BigDecimal.class) {
            return Optional.empty();
        }
        return switch (aggregate.kind()) {
            case SUM -> Optional.of(statistic(DecimalTotal::sum, BigDecimal.class));
            case MEAN -> Optional.of(statistic(DecimalTotal::mean, Double.class));
            case DECIMAL_MEAN -> {
                int scale = (Integer) aggregate.arguments().get(0);
                yield Optional.of(statistic(sum -> Means.rounded(sum.total(), scale), BigDecimal.class));
            }
            default -> Optional.empty();
        };
    }

    private static Statistic statistic(Function1<DecimalTotal, ?> finish, Class<?> result) {
        return Statistic.immutable(
                DecimalTotal.class, one -> ofOne((BigDecimal) one), DecimalTotal::plus, finish, result);
    }

    static DecimalTotal ofOne(BigDecimal number) {
        int scale = number.scale();
        boolean fits = number.precision() <= LONG_DIGITS;
        return new DecimalTotal(1, fits ? number.scaleByPowerOfTen(scale).longValue() : 0, scale, fits ? null : number);
    }

    /** It makes its result in one place and lets no record escape, so that the JIT compiler allocates none. */
    DecimalTotal plus(DecimalTotal other) {
        int larger = Math.max(scale, other.scale);
        long left = withZeros(unscaled, (long) larger - scale);
        long right = withZeros(other.unscaled, (long) larger - other.scale);
        long sum = left + right;
        boolean fits = left != OVERFLOW && right != OVERFLOW && ((left ^ sum) & (right ^ sum)) >= 0;
        BigDecimal rests = add(rest, other.rest);
        return new DecimalTotal(
                count + other.count,
                fits ? sum : other.unscaled,
                fits ? larger : other.scale,
                fits ? rests : add(rests, BigDecimal.valueOf(unscaled, scale)));
    }

    private static long withZeros(long number, long zeros) {
        long longer = number;
        for (long i = 0; i < zeros && longer != 0; i++) {
            if (longer > Long.MAX_VALUE / 10 || longer < Long.MIN_VALUE / 10) {
                return OVERFLOW;
            }
            longer *= 10;
        }
        return longer;
    }

    private static BigDecimal add(BigDecimal one, BigDecimal other) {
        return one == null ? other : other == null ? one : one.add(other);
    }

    BigDecimal sum() {
        return add(rest, BigDecimal.valueOf(unscaled, scale));
    }

    /** A quotient of two whole numbers that doubles hold exactly is rounded only once. */
    private double mean() {
        long divisor = scale < 0 ? OVERFLOW : withZeros(count, scale);
        boolean exact = rest == null
                && divisor > 0
                && divisor <= Means.EXACT_DOUBLES
                && -Means.EXACT_DOUBLES <= unscaled
                && unscaled <= Means.EXACT_DOUBLES;
        return exact ? (double) unscaled / (double) divisor : total().mean();
    }

    private OfDecimals total() {
        return new OfDecimals(count, sum());
    }
}
