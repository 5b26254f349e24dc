package io.rondo.engine.planned.physical;

import java.util.Optional;

/**
 * The columns of a join with a table of its right side.
 *
 * @param result empty if the results are passed on one by one
 */
public record JoinLayout(Layout left, Layout right, Optional<Layout> result) {
    public JoinLayout swapped() {
        return new JoinLayout(/* left= */ right, /* right= */ left, result);
    }
}
