package io.rondo.engine.planned.physical;

import java.util.List;

/**
 * Stateless operators that may run on lent cores: a chain of operators on single records, or one loop over batches.
 *
 * @param nodes in the order in which they get a record
 * @param inputMayChange whether the operator before them may use a record's objects again
 * @param decodes whether each thread decodes the values of its groups
 * @param redefines whether each thread defines the program again, to get its own instances
 * @param takesRanges whether it decodes their keys too, as it always does then
 */
public record Pipeline(
        List<Integer> nodes,
        boolean inputMayChange,
        boolean decodes,
        Results results,
        boolean redefines,
        boolean takesRanges) {
    /** The form in which results wait for their turn. Stored by ordinal. */
    public enum Results {
        /** As they are, since nothing changes them. */
        OBJECTS,
        /** As the bytes of the shuffle that they go to. */
        ENCODED,
        /** As copies by their codec, which is how the next operator keeps them too. */
        COPIED,
        /** As exact copies. A thread waits with a result that has none. */
        SNAPSHOTS
    }

    /**
     * Why an operator with the user's code is in no pipeline.
     *
     * @param text the step and the reason, for people
     * @param undeclared whether {@code stateless()} would remove the reason
     */
    public record Obstacle(int node, String text, boolean undeclared) {}
}
