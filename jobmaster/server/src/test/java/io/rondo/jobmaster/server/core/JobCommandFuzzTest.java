package io.rondo.jobmaster.server.core;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.wire.Wire;
import io.rondo.testing.leader.CommandFuzz;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends random commands to the jobmaster's core in the real loop, with a journal that sometimes fails. */
class JobCommandFuzzTest {
    private static final int COMMANDS = Integer.getInteger("rondo.commands", 20_000);
    /** Less than the length of a term in this test, so that leaders notice dead workers. */
    private static final int WORKER_TIMEOUT_MILLIS = 1_000;

    /** Fails if a command leads to an internal error. */
    private static final class Watched implements CommandFuzz.Commands<JobCommand> {
        private final CommandGenerator generator = new CommandGenerator();

        @Override
        public JobCommand next(Random random) {
            return generator.next(random);
        }

        @Override
        public void answered(JobCommand command, Object reply) {
            if (reply instanceof RondoException failure) {
                assertNotEquals(ErrorKind.INTERNAL, failure.kind(), () -> command + ": " + failure);
            }
            generator.answered(command, reply);
        }

        @Override
        public boolean sameOfEachLeader(JobCommand command) {
            return generator.sameOfEachLeader(command);
        }

        @Override
        public boolean leadersHearMore() {
            return generator.leadersHearMore();
        }
    }

    @Test
    @Tag("full")
    void noCommandEndsALeaderOrBreaksRecovery() {
        long seed = Long.getLong("rondo.seed", System.nanoTime());
        System.out.println("-Drondo.seed=" + seed);
        var storm = new CommandFuzz<>(
                epoch -> new JobCore(epoch, 4, WORKER_TIMEOUT_MILLIS, 5),
                Wire.of(JobRecord.class),
                new Watched(),
                seed);
        assertTrue(storm.run(COMMANDS) < 2_000_000, "the state grows with the number of commands");
    }
}
