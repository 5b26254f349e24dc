package io.rondo.engine.planned.stage;

import java.util.Set;

/**
 * An operator and the stages in which it runs.
 *
 * @param sortedBy the shuffle whose partitions and order its records still have; null if there is none
 */
record PlacedOperator(int operator, Set<StageDraft> stages, Shuffle sortedBy) {
    PlacedOperator sortedAs(Shuffle shuffle) {
        return new PlacedOperator(operator, stages, shuffle);
    }

    /** Lets the stages start only when others are complete. */
    void await(Set<StageDraft> others) {
        stages.forEach(stage -> stage.awaits.addAll(others));
    }
}
