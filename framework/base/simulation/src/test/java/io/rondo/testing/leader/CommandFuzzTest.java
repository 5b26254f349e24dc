package io.rondo.testing.leader;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.leader.CommandResult;
import io.rondo.base.leader.Core;
import io.rondo.base.leader.Guard;
import io.rondo.base.leader.SnapshotPages;
import io.rondo.base.undo.UndoLog;
import io.rondo.base.undo.UndoSortedMap;
import io.rondo.base.wire.Wire;
import io.rondo.testing.Rounds;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The fuzz test accepts a correct core and finds planted bugs. */
@Tag("slow")
class CommandFuzzTest {
    private enum Bug {
        NONE,
        HALF_A_RECORD_STAYS,
        A_RECORD_ENDS_THE_LEADER,
        NOT_ALL_IS_IN_THE_SNAPSHOT
    }

    private record Put(int key, int value) {}

    /** Maps keys to numbers. A record with a negative number cannot be applied. */
    private static final class Numbers implements Core<Put, Put, String> {
        private static final Wire<Put> PAGE = Wire.of(Put.class);

        private final Bug bug;
        private final UndoLog log = new UndoLog();
        private final UndoSortedMap<Integer, Integer> numbers = new UndoSortedMap<>(log);

        Numbers(Bug bug) {
            this.bug = bug;
        }

        @Override
        public CommandResult<Put, String> decide(Put put, long nowMillis) {
            String sum = numbers.values().stream().mapToInt(Integer::intValue).sum() + " before";
            return put.key() % 7 == 0
                    ? CommandResult.guarded(List.of(put), List.of(), sum, new Guard(GUARD), "refused")
                    : CommandResult.of(List.of(put), List.of(), sum);
        }

        private static final List<Guard.Condition> GUARD = List.of(new Guard.Condition.EpochIs("keeper", 1));

        @Override
        public void apply(Put put) {
            numbers.put(put.key(), put.value());
            if (put.value() < 0) {
                if (bug == Bug.HALF_A_RECORD_STAYS) {
                    log.commit();
                }
                throw new IllegalStateException("a number below nothing");
            }
        }

        @Override
        public void commit() {
            log.commit();
        }

        @Override
        public void rollback() {
            if (bug == Bug.A_RECORD_ENDS_THE_LEADER) {
                throw new IllegalStateException("what was changed cannot be taken back");
            }
            log.rollback();
        }

        @Override
        public void setAside(Put put, String cause) {}

        @Override
        public List<String> resume(long nowMillis) {
            return List.of();
        }

        @Override
        public SnapshotPages capture() {
            List<Put> all = numbers.entrySet().stream()
                    .filter(entry -> bug != Bug.NOT_ALL_IS_IN_THE_SNAPSHOT || entry.getKey() % 3 != 0)
                    .map(entry -> new Put(entry.getKey(), entry.getValue()))
                    .toList();
            return pages -> all.forEach(put -> pages.accept(PAGE.encode(put)));
        }

        @Override
        public void restore(Iterator<byte[]> pages) {
            while (pages.hasNext()) {
                apply(PAGE.decode(pages.next()));
            }
        }

        @Override
        public void restoreUnpaged(byte[] snapshot) {}
    }

    private static long fuzz(Bug bug, int count) {
        CommandFuzz.Commands<Put> commands = new CommandFuzz.Commands<>() {
            @Override
            public Put next(Random random) {
                return new Put(random.nextInt(2_000), random.nextInt(100) - 5);
            }

            @Override
            public void answered(Put command, Object reply) {}

            @Override
            public boolean sameOfEachLeader(Put command) {
                return true;
            }
        };
        long seed = Long.getLong("rondo.seed", System.nanoTime());
        return new CommandFuzz<>(epoch -> new Numbers(bug), Wire.of(Put.class), commands, seed).run(count);
    }

    @Test
    void aCorrectCorePasses() {
        assertTrue(fuzz(Bug.NONE, Rounds.of(4_000, 20_000)) > 0);
    }

    @Test
    void eachPlantedBugIsFound() {
        for (Bug bug : List.of(Bug.HALF_A_RECORD_STAYS, Bug.A_RECORD_ENDS_THE_LEADER, Bug.NOT_ALL_IS_IN_THE_SNAPSHOT)) {
            assertThrows(AssertionError.class, () -> fuzz(bug, 20_000), bug.toString());
        }
    }
}
