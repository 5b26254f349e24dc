package io.rondo.engine.recorded.aggregate;

import io.rondo.api.Aggregate;
import io.rondo.api.Aggregated;
import io.rondo.api.Window;
import io.rondo.api.Windowed;
import java.util.Arrays;
import java.util.List;

/** The results of a group or a row, found by the aggregate or the window that each belongs to. */
public final class NamedResults implements Aggregated, Windowed {
    private final List<?> names;
    private final Object[] results;

    /** @param results in the order of the aggregates or windows; the caller must not change it */
    public NamedResults(List<?> names, Object[] results) {
        this.names = names;
        this.results = results;
    }

    @Override
    @SuppressWarnings("unchecked")
    public <A> A get(Aggregate<?, A> aggregate) {
        return (A) find(aggregate, "an", "aggregate");
    }

    @Override
    @SuppressWarnings("unchecked")
    public <A> A get(Window<?, A> window) {
        return (A) find(window, "a", "window");
    }

    private Object find(Object name, String article, String kind) {
        for (int i = 0; i < results.length; i++) {
            if (names.get(i) == name) { // as it nearly always is, and equals would compare all components
                return results[i];
            }
        }
        if (!names.contains(name)) {
            throw new IllegalArgumentException(
                    "get is asked for " + article + " " + kind + " that is not in the list of its step." + " Keep each "
                            + kind + " in a variable, and name that both in the list and in get.");
        }
        return results[names.indexOf(name)];
    }

    @Override
    public String toString() {
        return Arrays.toString(results);
    }
}
