package io.rondo.engine.planned.analysis.state;

import java.util.HashSet;
import java.util.Set;

/**
 * What the present call of a function has done to lasting cells, at some instruction.
 *
 * @param overwritten on every path, so that they hold nothing of an earlier call
 * @param changed on some path, and not emptied since
 */
record CellStates(Set<Cell> overwritten, Set<Cell> changed) {
    /** Whether the other path adds nothing. */
    boolean covers(CellStates other) {
        return other.overwritten.containsAll(overwritten) && changed.containsAll(other.changed);
    }

    CellStates or(CellStates other) {
        if (covers(other)) {
            return this;
        }
        Set<Cell> both = new HashSet<>(overwritten);
        both.retainAll(other.overwritten);
        return new CellStates(both, Traced.union(changed, other.changed));
    }

    CellStates changing(Cell cell, boolean overwrites) {
        return new CellStates(
                overwrites ? Traced.union(overwritten, Set.of(cell)) : overwritten,
                Traced.union(changed, Set.of(cell)));
    }

    CellStates emptying(Cell cell) {
        Set<Cell> others = new HashSet<>(changed);
        others.remove(cell);
        return new CellStates(Traced.union(overwritten, Set.of(cell)), others);
    }
}
