package io.rondo.api;

/**
 * A window function, which gives each value of a group a result from the values around it. {@link Windows} makes them,
 * and {@link Grouped#window} computes them.
 *
 * @param of what {@code lag} and {@code lead} take from the other value; null in other windows
 * @param aggregate null in a window that aggregates nothing
 * @param preceding the distance of {@code lag}, or the values of a moving frame before the present one
 * @param following the distance of {@code lead}, or the values of a moving frame after the present one
 * @param <A> the result
 */
public record Window<V, A>(
        Kind kind, Function1<? super V, A> of, Aggregate<V, A> aggregate, int preceding, int following) {
    /** The methods of {@link Windows}. */
    @Internal
    public enum Kind {
        ROW_NUMBER,
        RANK,
        DENSE_RANK,
        LAG,
        LEAD,
        RUNNING,
        MOVING,
        TOTAL
    }
}
