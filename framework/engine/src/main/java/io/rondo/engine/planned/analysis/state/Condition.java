package io.rondo.engine.planned.analysis.state;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What a branch tests, in one call of its method. */
final class Condition {
    final Set<Object> origins = new LinkedHashSet<>();
    final List<Arm> arms = new ArrayList<>();

    /** Whether it asks which value is greater, as a running maximum does and a cache does not. */
    boolean orders;

    /** Whether it does so for two numbers, of which neither is the constant 0. */
    boolean isLimit;

    /** Whether it lies outside the loops of its method. */
    boolean isOutsideLoops;

    /** Whether it decides if a loop goes on. */
    boolean isOfLoop;

    /** One outcome of the test. */
    final class Arm {
        final Set<Cell> written = new LinkedHashSet<>();

        /** The objects that it puts into lasting cells. */
        final Set<HeapObject> stored = new LinkedHashSet<>();

        Condition condition() {
            return Condition.this;
        }

        /** Whether it writes what the condition has tested, as the code for a cache miss does. */
        boolean isMiss() {
            return tested().stream()
                    .anyMatch(origin -> origin instanceof Cell cell && (cell.isLatch || written.contains(cell)));
        }
    }

    Arm arm(int index) {
        while (arms.size() <= index) {
            arms.add(new Arm());
        }
        return arms.get(index);
    }

    /** Its origins, with those of the conditions among them. */
    Set<Object> tested() {
        return tested(origins);
    }

    static Set<Object> tested(Set<Object> origins) {
        return Cell.closure(origins, origin -> origin instanceof Condition);
    }
}
