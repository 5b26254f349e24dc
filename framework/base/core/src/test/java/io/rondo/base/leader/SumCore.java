package io.rondo.base.leader;

import io.rondo.base.error.RondoException;
import io.rondo.base.undo.UndoLog;
import io.rondo.base.undo.UndoValue;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** A core that adds numbers, and fails in various ways on request. */
final class SumCore implements Core<SumCore.Command, SumCore.Added, String> {
    sealed interface Command {
        record Add(long amount) implements Command {}

        record AddIf(long amount, Guard guard) implements Command {}

        record Read() implements Command {}

        /** A read that waits only if the sum has changed. */
        record Peek() implements Command {}

        /** Refused with a code that contains the sum. */
        record Refuse() implements Command {}

        record Fail() implements Command {}

        record Large(int bytes) implements Command {}

        record Many(int records, int bytes) implements Command {}

        /** Adds one for each link; each command is a follow-up of the one before. */
        record Chain(int links, Guard last) implements Command {}

        /** Adds one, and then a record that cannot be applied. */
        record Poison() implements Command {}

        record CountSetAside() implements Command {}

        record Hang(CountDownLatch until) implements Command {}
    }

    record Added(long amount, String ballast) {}

    /** A record that cannot be applied. */
    static final Added POISON = new Added(Long.MIN_VALUE, "");

    /** The number of commands decided so far. */
    final AtomicInteger decided = new AtomicInteger();

    /** The number of snapshots begun so far. They reach the journal later, on another thread. */
    final AtomicInteger captured = new AtomicInteger();

    /** Until the next snapshot is begun. */
    volatile boolean wantsSnapshot;

    private final UndoLog log = new UndoLog();
    private final UndoValue<Long> sum = new UndoValue<>(log, 0L);
    private final UndoValue<Integer> setAside = new UndoValue<>(log, 0);
    private Command next;

    @Override
    public boolean wantsSnapshot() {
        return wantsSnapshot;
    }

    @Override
    public Optional<Command> followUp(String effect) {
        return effect.equals("next") ? Optional.of(next) : Optional.empty();
    }

    @Override
    public CommandResult<Added, String> decide(Command command, long nowMillis) {
        decided.incrementAndGet();
        long sum = this.sum.get();
        if (command instanceof Command.Add add) {
            long after = sum + add.amount();
            return CommandResult.of(List.of(new Added(add.amount(), "")), List.of("added " + add.amount()), after);
        } else if (command instanceof Command.AddIf add) {
            long after = sum + add.amount();
            return CommandResult.guarded(
                    List.of(new Added(add.amount(), "")), List.of("guarded"), after, add.guard(), "refused");
        } else if (command instanceof Command.Large large) {
            return CommandResult.of(List.of(new Added(0, "x".repeat(large.bytes()))), List.of(), sum);
        } else if (command instanceof Command.Many many) {
            Added one = new Added(1, "x".repeat(many.bytes()));
            return CommandResult.of(Collections.nCopies(many.records(), one), List.of(), sum + many.records());
        } else if (command instanceof Command.Chain chain && chain.links() == 0) {
            return CommandResult.guarded(
                    List.of(new Added(100, "")), List.of("guarded"), sum + 100, chain.last(), "refused");
        } else if (command instanceof Command.Chain chain) {
            next = new Command.Chain(chain.links() - 1, chain.last());
            return CommandResult.of(List.of(new Added(1, "")), List.of("next", "added 1"), sum + 1);
        } else if (command instanceof Command.Poison) {
            return CommandResult.of(List.of(new Added(1, ""), POISON), List.of(), sum);
        } else if (command instanceof Command.CountSetAside) {
            return CommandResult.reply(setAside.get());
        } else if (command instanceof Command.Hang hang) {
            hang(hang.until());
        } else if (command instanceof Command.Refuse) {
            throw RondoException.user("sum-is-" + sum, "The sum is " + sum + ".");
        } else if (command instanceof Command.Fail) {
            throw new IllegalStateException("this command fails");
        }
        return CommandResult.reply(sum);
    }

    /** Hangs, ignoring interrupts. */
    private static void hang(CountDownLatch until) {
        while (until.getCount() > 0) {
            try {
                until.await();
            } catch (InterruptedException e) {
                continue;
            }
        }
    }

    @Override
    public KeptReply keep(Object reply) {
        return KeptReply.of(reply.toString().getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public Object recall(byte[] reply) {
        String text = new String(reply, StandardCharsets.US_ASCII);
        return text.equals("refused") ? text : Long.valueOf(text);
    }

    @Override
    public void apply(Added record) {
        if (record.equals(POISON)) {
            throw new IllegalStateException("poison");
        }
        sum.set(sum.get() + record.amount());
    }

    @Override
    public Predicate<Command> unchangedReads() {
        long before = sum.get();
        return command -> command instanceof Command.Peek && sum.get() == before;
    }

    @Override
    public List<String> resume(long nowMillis) {
        return sum.get() == 0 ? List.of() : List.of("resumed at " + sum.get());
    }

    @Override
    public void commit() {
        log.commit();
    }

    @Override
    public void rollback() {
        log.rollback();
    }

    @Override
    public void setAside(Added record, String cause) {
        setAside.set(setAside.get() + 1);
    }

    @Override
    public SnapshotPages capture() {
        captured.incrementAndGet();
        wantsSnapshot = false;
        String now = sum.get() + " " + setAside.get();
        return pages -> pages.accept(now.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void restore(Iterator<byte[]> pages) {
        String[] saved = new String(pages.next(), StandardCharsets.UTF_8).split(" ");
        sum.set(Long.parseLong(saved[0]));
        setAside.set(Integer.parseInt(saved[1]));
    }

    @Override
    public void restoreUnpaged(byte[] snapshot) {
        sum.set(Long.parseLong(new String(snapshot, StandardCharsets.UTF_8)));
    }
}
