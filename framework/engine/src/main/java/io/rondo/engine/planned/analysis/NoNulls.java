package io.rondo.engine.planned.analysis;

import java.util.function.Predicate;

/**
 * Says that a component of an input is null in no row. A filter behind a join throws at a null on one side, whatever the other side
 * holds. So it rules out rows of that other side only if there is no such null.
 */
public record NoNulls(int input, int component) {
    static Predicate<Term.Foreign> asking(Predicate<NoNulls> isKnown) {
        return value -> value.component() >= 0 && isKnown.test(new NoNulls(value.input(), value.component()));
    }
}
