package io.rondo.dfs.namespace.core;

import io.rondo.base.wire.Wire;
import io.rondo.testing.Rounds;
import io.rondo.testing.leader.CommandFuzz;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends random requests through the loop that journals decisions. {@code -Drondo.commands} sets how many. */
class NamespaceFuzzTest {
    private static final NamespaceSettings SETTINGS = new NamespaceSettings(2, Long.MAX_VALUE);

    @Test
    @Tag("full")
    void noCommandEndsALeaderOrBreaksRecovery() {
        long seed = Long.getLong("rondo.seed", System.nanoTime());
        long count = Long.getLong("rondo.commands", Rounds.of(5_000, 20_000));
        long bytes = new CommandFuzz<>(
                        epoch -> new NamespaceCore(epoch, SETTINGS),
                        Wire.of(NamespaceRecord.class),
                        new RandomCommands(),
                        seed)
                .run(count);
        System.out.println(count + " commands from seed " + seed + ", and a state of " + bytes + " bytes");
    }
}
