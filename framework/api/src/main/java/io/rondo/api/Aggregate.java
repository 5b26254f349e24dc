package io.rondo.api;

/**
 * An aggregate function, such as a sum or a mean of a group's values. {@link Aggregates} makes them. For one of your
 * own, map each value to a record and fold these.
 *
 * @param of extracts from each value what is aggregated
 * @param <A> the result
 */
@SuppressWarnings("UnusedTypeParameter") // it gives the result of a step its type
public record Aggregate<V, A>(Kind kind, Function1<? super V, ?> of) {
    /** The methods of {@link Aggregates}. */
    public enum Kind {
        COUNT,
        MIN,
        MAX,
        SUM,
        MEAN,
        DEVIATION,
        APPROXIMATE_DISTINCT
    }
}
