package io.rondo.dfs.namespace.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.testing.Rounds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Writers, jobs, users and leaders die at random moments, nodes are away for longer than delete orders are kept, and
 * namespace leaders are replaced. No chunk that a file, a snapshot or a leader's journal refers to is ever ordered
 * deleted, and in the end no other chunk is left. Rounds are set by {@code -Drondo.garbage-rounds=N}, the first seed by
 * {@code -Drondo.seed=N}.
 */
@Tag("slow")
class GarbageSimulationTest {
    private static final int ROUNDS = Integer.getInteger("rondo.garbage-rounds", Rounds.of(5, 15));
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());

    @Test
    void noChunkInUseIsDeletedAndNoOtherIsLeft() {
        long deleted = 0;
        long left = 0;
        for (int round = 0; round < ROUNDS; round++) {
            GarbageWorld world = new GarbageWorld(SEED + round);
            world.run(60_000);
            world.becomeQuiet();
            assertEquals(world.inUse(), world.held(), "seed " + (SEED + round));
            deleted += world.deletions();
            left += world.held().size();
        }
        assertTrue(deleted > 0 && left > 0, "something has happened, seed " + SEED);
        System.out.println(ROUNDS + " rounds from seed " + SEED + ": " + deleted
                + " replicas of garbage deleted, none of a chunk in use; " + left
                + " chunks in use and no others left");
    }
}
