package io.rondo.api;

import java.util.ArrayList;
import java.util.List;

/**
 * An order by several functions, for {@link Dataset#orderBy} and {@link Grouped#orderBy}. Each breaks the ties of those
 * before it. Immutable.
 *
 * <pre>{@code
 * sales.orderBy(desc(Sale::amount).thenAsc(Sale::shop).nullsLast());
 * }</pre>
 *
 * <p>Results compare as keys do: texts by code point, decimals by value, and NaN as the largest number. Null is the
 * smallest result, unless {@link #nullsFirst} or {@link #nullsLast} says otherwise.
 *
 * @param terms at least one
 */
public record SortOrder<V>(List<Term<V>> terms) {
    /** One function of an order. */
    public record Term<V>(Function1<? super V, ?> of, boolean descending, boolean nullsLast) {}

    public SortOrder {
        terms = List.copyOf(terms);
        if (terms.isEmpty() || terms.stream().anyMatch(term -> term.of() == null)) {
            throw new IllegalPlan("An order lacks a function. Give asc or desc one, such as Sale::amount.");
        }
    }

    /** By a function's results, the smallest first. */
    public static <V, O> SortOrder<V> asc(Function1<? super V, O> of) {
        return new SortOrder<>(List.of(new Term<V>(of, false, false)));
    }

    /** By a function's results, the largest first. */
    public static <V, O> SortOrder<V> desc(Function1<? super V, O> of) {
        return new SortOrder<>(List.of(new Term<V>(of, true, true)));
    }

    /** Breaks ties by a further function, the smallest first. */
    public <O> SortOrder<V> thenAsc(Function1<? super V, O> of) {
        return with(terms.size(), new Term<>(of, false, false));
    }

    /** Breaks ties by a further function, the largest first. */
    public <O> SortOrder<V> thenDesc(Function1<? super V, O> of) {
        return with(terms.size(), new Term<>(of, true, true));
    }

    /** Puts the nulls of the last function before its other results. */
    public SortOrder<V> nullsFirst() {
        return withNulls(false);
    }

    /** Puts the nulls of the last function after its other results. */
    public SortOrder<V> nullsLast() {
        return withNulls(true);
    }

    private SortOrder<V> withNulls(boolean last) {
        Term<V> term = terms.get(terms.size() - 1);
        return with(terms.size() - 1, new Term<>(term.of(), term.descending(), last));
    }

    private SortOrder<V> with(int kept, Term<V> next) {
        List<Term<V>> all = new ArrayList<>(terms.subList(0, kept));
        all.add(next);
        return new SortOrder<>(all);
    }
}
