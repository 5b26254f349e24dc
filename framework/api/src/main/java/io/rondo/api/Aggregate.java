package io.rondo.api;

/**
 * What one pass over a group's values finds. {@link Aggregates} makes them. For one of your own, map each value to a record
 * and fold these.
 *
 * @param of finds in a value what is aggregated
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
