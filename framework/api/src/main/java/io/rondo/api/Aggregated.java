package io.rondo.api;

/** The results of several aggregates, for one group or for all records; see {@link Grouped#aggregate}. */
@DoNotImplement
public interface Aggregated {
    /**
     * The result of one of the aggregates.
     *
     * @throws IllegalArgumentException if the step was not given this aggregate
     */
    <A> A get(Aggregate<?, A> aggregate);
}
