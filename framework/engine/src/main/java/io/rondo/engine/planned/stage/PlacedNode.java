package io.rondo.engine.planned.stage;

import io.rondo.engine.planned.physical.Shuffle;
import java.util.Set;

/**
 * A node and the stages in which it runs.
 *
 * @param sortedBy the shuffle whose partitions and order its records still have; null if there is none
 */
record PlacedNode(int node, Set<StageDraft> stages, Shuffle sortedBy) {
    PlacedNode sortedAs(Shuffle shuffle) {
        return new PlacedNode(node, stages, shuffle);
    }

    /** Lets the stages start only when others are complete. */
    void await(Set<StageDraft> others) {
        stages.forEach(stage -> stage.awaits.addAll(others));
    }
}
