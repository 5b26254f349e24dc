package io.rondo.api;

import io.rondo.api.Aggregate.Kind;

/**
 * Aggregates for {@link Grouped#aggregate}, to be imported statically. As in SQL, they skip a function's results that
 * are null. If all are null, a count is 0 and any other aggregate is null.
 */
public final class Aggregates {
    private Aggregates() {}

    /** The number of values. */
    public static <V> Aggregate<V, Long> count() {
        return new Aggregate<>(Kind.COUNT, value -> 1L);
    }

    /** The smallest, in the order of keys. */
    public static <V, C> Aggregate<V, C> min(Function1<? super V, C> of) {
        return new Aggregate<>(Kind.MIN, of);
    }

    /** The largest, in the order of keys. */
    public static <V, C> Aggregate<V, C> max(Function1<? super V, C> of) {
        return new Aggregate<>(Kind.MAX, of);
    }

    /**
     * The sum of ints, longs, floats, doubles, BigIntegers or BigDecimals, in their own type. An overflow of whole
     * numbers fails the task. The last digits of a floating-point sum depend on how the input is split.
     */
    public static <V, N extends Number> Aggregate<V, N> sum(Function1<? super V, N> of) {
        return new Aggregate<>(Kind.SUM, of);
    }

    /** The arithmetic mean. */
    public static <V> Aggregate<V, Double> mean(Function1<? super V, ? extends Number> of) {
        return new Aggregate<>(Kind.MEAN, of);
    }

    /** The standard deviation of a sample; NaN for a single number. */
    public static <V> Aggregate<V, Double> deviation(Function1<? super V, ? extends Number> of) {
        return new Aggregate<>(Kind.DEVIATION, of);
    }

    /** The number of different results: exact up to 256, then by HyperLogLog with a standard error of 1.6%. */
    public static <V, C> Aggregate<V, Long> approximateDistinct(Function1<? super V, C> of) {
        return new Aggregate<>(Kind.APPROXIMATE_DISTINCT, of);
    }
}
