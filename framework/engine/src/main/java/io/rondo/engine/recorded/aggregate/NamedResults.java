package io.rondo.engine.recorded.aggregate;

import io.rondo.api.Aggregate;
import io.rondo.api.Aggregated;
import java.util.Arrays;
import java.util.List;

/** The results of a group, found by the aggregate that each belongs to. */
public final class NamedResults implements Aggregated {
    private final List<Aggregate<?, ?>> aggregates;
    private final Object[] results;

    /** @param results in the order of the aggregates; is copied */
    public NamedResults(List<Aggregate<?, ?>> aggregates, Object[] results) {
        this.aggregates = aggregates;
        this.results = results.clone();
    }

    @Override
    @SuppressWarnings({"unchecked", "ReferenceEquality"})
    public <A> A get(Aggregate<?, A> aggregate) {
        for (int i = 0; i < results.length; i++) {
            if (aggregates.get(i) == aggregate) { // spares each group the comparison of records
                return (A) results[i];
            }
        }
        int index = aggregates.indexOf(aggregate);
        if (index < 0) {
            throw new IllegalArgumentException("get is asked for an aggregate that is not in the list of its step."
                    + " Keep each aggregate in a variable, and name that both in the list and in get.");
        }
        return (A) results[index];
    }

    @Override
    public String toString() {
        return Arrays.toString(results);
    }
}
