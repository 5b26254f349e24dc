package io.rondo.testing.leader;

import io.rondo.base.leader.Core;
import io.rondo.base.leader.GroupCommitLoop;
import io.rondo.base.leader.LoopLimits;
import io.rondo.base.leader.LoopSpec;
import io.rondo.base.leader.PagedSnapshot;
import io.rondo.base.wire.Wire;
import io.rondo.testing.clock.ManualClock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Sends random commands to a core through the real group commit loop. Appends are written, refused by their guard, or
 * lost; after a lost append a new leader recovers from the journal. Regularly a second leader recovers from a copy of
 * the journal: both must have the same state and give the same replies to the next commands.
 *
 * @param <C> commands
 * @param <R> records
 * @param <E> effects
 */
public final class CommandFuzz<C, R, E> {
    /** Smallest number of commands between two comparisons. */
    private static final int ROUND = 1_000;
    /** Largest number of comparisons, since each takes longer than the commands between two of them. */
    private static final int MAX_ROUNDS = 2_000;

    /** Largest number of commands that wait for one append. */
    private static final int GROUP = 20;

    private static final int LOST_ONCE_IN = 500;
    /** A long run prints its progress after this many commands. */
    private static final int PRINT_EACH = 100_000;

    private static final LoopLimits LIMITS = new LoopLimits(200, 100_000, Duration.ofDays(1)).overlappingEagerly();

    private final LongFunction<Core<C, R, E>> cores;
    private final Wire<R> records;
    private final Commands<C> commands;
    private final long seed;
    private final Random random;
    private final ManualClock clock = new ManualClock();
    private long epoch;
    private long sent;
    private long printed;
    private Leader leader;
    /** Recovered from a copy of the leader's journal; gets the same commands since. */
    private Leader twin;

    /** A command and the replies of both leaders. */
    private record Asked<C>(C command, CompletableFuture<Object> reply, CompletableFuture<Object> twins) {
        @Override
        public String toString() {
            return command.toString();
        }
    }

    /** Creates commands. */
    public interface Commands<C> {
        C next(Random random);

        /**
         * Called with the outcome of a command: a reply, or the exception that refused it. Later commands may use it.
         */
        void answered(C command, Object reply);

        /** Whether all leaders give the same reply. That is not so if the reply depends on calls to one leader. */
        boolean sameOfEachLeader(C command);

        /**
         * Whether a leader's decisions depend on more than its journal, such as on the callers it has heard. Then both
         * leaders of a comparison are recovered at the same time.
         */
        default boolean leadersHearMore() {
            return false;
        }
    }

    /** @param cores creates a core for the term with this epoch */
    public CommandFuzz(LongFunction<Core<C, R, E>> cores, Wire<R> records, Commands<C> commands, long seed) {
        this.cores = cores;
        this.records = records;
        this.commands = commands;
        this.seed = seed;
        this.random = new Random(seed);
    }

    /** A leader with its own journal. */
    private final class Leader {
        final FuzzJournal journal;
        final Core<C, R, E> core;
        final GroupCommitLoop<C, R, E> loop;
        Exception ended;

        Leader(FuzzJournal journal, long epoch) {
            this.journal = journal;
            this.core = cores.apply(epoch);
            this.loop = GroupCommitLoop.manual(
                    new LoopSpec<>("storm", core, journal, records, clock, effect -> {}, end -> ended = end),
                    LIMITS,
                    Runnable::run);
        }

        void work() {
            while (loop.runOnce()) {
                // runs until the loop waits for the journal or for commands
            }
        }

        byte[] snapshot() {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try {
                new PagedSnapshot(core.capture(), journal.level()).writeTo(bytes);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return bytes.toByteArray();
        }
    }

    /**
     * Runs this many commands. Fails, and names the seed, if a command ends its leader or if two leaders differ.
     * Returns the size of the last state's snapshot.
     */
    public long run(long count) {
        leader = new Leader(new FuzzJournal(), ++epoch);
        long begun = System.nanoTime();
        while (sent < count) {
            twin = recover(leader.journal.copy());
            require(
                    Arrays.equals(leader.snapshot(), twin.snapshot()),
                    () -> "the recovered state differs from the leader's");
            if (commands.leadersHearMore()) {
                leader = recover(leader.journal);
            }
            long end = sent + Math.max(ROUND, count / MAX_ROUNDS);
            boolean leads = true;
            while (leads && sent < end) {
                leads = send((int) Math.min(end - sent, 1 + random.nextInt(GROUP)));
            }
            if (!leads) {
                epoch++;
                leader = recover(leader.journal);
            }
            if (sent / PRINT_EACH > printed) {
                printed = sent / PRINT_EACH;
                System.out.printf(
                        "%,d commands in %d s, %d terms, a state of %,d bytes, seed %d%n",
                        sent, (System.nanoTime() - begun) / 1_000_000_000, epoch, leader.snapshot().length, seed);
            }
        }
        return leader.snapshot().length;
    }

    private Leader recover(FuzzJournal journal) {
        try {
            return new Leader(journal, epoch);
        } catch (RuntimeException e) {
            throw new AssertionError(
                    "no new leader can recover (after " + sent + " commands, -Drondo.seed=" + seed + ")", e);
        }
    }

    /** Sends commands to both leaders. Returns false if the term ended with a lost append. */
    private boolean send(int group) {
        clock.advance(Duration.ofMillis(random.nextInt(100)));
        List<Asked<C>> asked = new ArrayList<>();
        for (int i = 0; i < group; i++) {
            C command = commands.next(random);
            asked.add(new Asked<>(command, leader.loop.submit(command), twin.loop.submit(command)));
        }
        sent += group;
        work();
        while (leader.journal.waits()) {
            FuzzJournal.End end = end(leader.journal.guarded());
            leader.journal.finish(end);
            twin.journal.finish(end);
            if (end.lost()) {
                return false;
            }
            work();
        }
        require(leader.ended == null, () -> "a command has ended its leader: " + leader.ended + "; one of " + asked);
        asked.forEach(this::compare);
        return true;
    }

    private void work() {
        leader.work();
        twin.work();
        require(leader.journal.waits() == twin.journal.waits(), () -> "only one of two leaders writes");
    }

    private void compare(Asked<C> asked) {
        Object reply = outcome(asked.reply());
        Object other = outcome(asked.twins());
        require(
                !commands.sameOfEachLeader(asked.command()) || same(reply, other),
                () -> "two leaders answer " + asked.command() + " with " + reply + " and " + other);
        commands.answered(asked.command(), reply);
    }

    /** Exceptions and records with arrays have no useful equals, so their text is compared. */
    private static boolean same(Object reply, Object other) {
        return Objects.equals(reply, other) || String.valueOf(reply).equals(String.valueOf(other));
    }

    private static Object outcome(CompletableFuture<Object> reply) {
        return reply.handle((value, failure) -> failure != null ? failure : value)
                .join();
    }

    private FuzzJournal.End end(boolean guarded) {
        if (random.nextInt(LOST_ONCE_IN) == 0) {
            return random.nextBoolean() ? FuzzJournal.End.LOST_AFTER : FuzzJournal.End.LOST_BEFORE;
        }
        return guarded && random.nextBoolean() ? FuzzJournal.End.REFUSED : FuzzJournal.End.WRITTEN;
    }

    private void require(boolean right, Supplier<String> what) {
        if (!right) {
            throw new AssertionError(what.get() + " (after " + sent + " commands, -Drondo.seed=" + seed + ")");
        }
    }
}
