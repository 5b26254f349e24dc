package io.rondo.coordination.leader;

import io.rondo.base.leader.Guard;
import io.rondo.base.leader.Journal;
import io.rondo.base.leader.SnapshotContent;
import io.rondo.base.metrics.LatencyHistogram;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.metrics.Readings;
import io.rondo.coordination.Role;
import io.rondo.coordination.Term;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** The elections and the journal of one role, over all terms of this process. */
final class LeaderMetrics implements Monitored {
    private final Role role;
    private final Supplier<Optional<Term>> term;
    private final LongAdder elections = new LongAdder();
    private final LongAdder bytes = new LongAdder();
    private final LongAdder failedSnapshots = new LongAdder();
    private final LatencyHistogram appends = new LatencyHistogram();
    private final LatencyHistogram snapshots = new LatencyHistogram();

    /** @param term gives the term whose state is recovered, if any */
    LeaderMetrics(Role role, Supplier<Optional<Term>> term) {
        this.role = role;
        this.term = term;
    }

    /** Counts an election, and returns the journal that the term's loop must use. */
    Journal elected(Term begun) {
        elections.increment();
        return new TimedJournal(begun.journal());
    }

    @Override
    public void read(Readings all) {
        Readings out = all.with("role", role);
        Optional<Term> leading = term.get().filter(Term::mayDecide);
        out.flag("rondo_leader", "Whether this daemon leads the role and may decide.", leading.isPresent());
        out.counter("rondo_elections_total", "Elections that this daemon has won.", elections.sum());
        out.histogram("rondo_journal_append_seconds", "Time of a write to the journal in ZooKeeper.", appends);
        out.counter("rondo_journal_written_bytes_total", "Bytes of records sent to the journal.", bytes.sum());
        out.histogram("rondo_journal_snapshot_seconds", "Time to store a snapshot and read it back.", snapshots);
        out.counter(
                "rondo_journal_failed_snapshots_total", "Snapshots that could not be stored.", failedSnapshots.sum());
        leading.ifPresent(now -> {
            out.gauge("rondo_leader_epoch", "The number of the current term.", now.epoch());
            out.gauge(
                    "rondo_journal_entries",
                    "Entries behind the last snapshot.",
                    now.journal().tailLength());
        });
    }

    private final class TimedJournal implements Journal {
        private final Journal journal;

        TimedJournal(Journal journal) {
            this.journal = journal;
        }

        @Override
        public CompletableFuture<Journal.Outcome> append(byte[] batch, Guard guard) {
            long begun = System.nanoTime();
            bytes.add(batch.length);
            CompletableFuture<Journal.Outcome> appended = journal.append(batch, guard);
            appended.thenRun(() -> appends.add(System.nanoTime() - begun));
            return appended;
        }

        @Override
        public void compact(SnapshotContent snapshot, long end) {
            long begun = System.nanoTime();
            try {
                journal.compact(snapshot, end);
            } catch (RuntimeException e) {
                failedSnapshots.increment();
                throw e;
            }
            snapshots.add(System.nanoTime() - begun);
        }

        @Override
        public Journal.Recovered recover() {
            return journal.recover();
        }

        @Override
        public int tailLength() {
            return journal.tailLength();
        }

        @Override
        public long end() {
            return journal.end();
        }

        @Override
        public int level() {
            return journal.level();
        }

        @Override
        public boolean leaseHolds() {
            return journal.leaseHolds();
        }
    }
}
