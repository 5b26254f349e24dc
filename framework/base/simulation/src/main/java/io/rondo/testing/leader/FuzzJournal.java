package io.rondo.testing.leader;

import io.rondo.base.leader.Guard;
import io.rondo.base.leader.Journal;
import io.rondo.base.leader.SnapshotContent;
import io.rondo.base.wire.FeatureLevels;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A journal in memory. The test decides how appends end. */
final class FuzzJournal implements Journal {
    private final List<byte[]> batches;
    private byte[] snapshot;
    private long first;
    private final Deque<Append> inFlight = new ArrayDeque<>();

    private record Append(byte[] batch, Guard guard, CompletableFuture<Outcome> outcome) {}

    FuzzJournal() {
        this(null, List.of(), 0);
    }

    private FuzzJournal(byte[] snapshot, List<byte[]> batches, long first) {
        this.snapshot = snapshot;
        this.batches = new ArrayList<>(batches);
        this.first = first;
    }

    /** A copy of the current state for another leader. */
    FuzzJournal copy() {
        return new FuzzJournal(snapshot, batches, first);
    }

    /** The outcome of an append. */
    enum End {
        WRITTEN,
        /** Possible only with a guard. */
        REFUSED,
        /** The append was written, but its outcome is unknown to the leader. */
        LOST_AFTER,
        LOST_BEFORE;

        boolean lost() {
            return this == LOST_AFTER || this == LOST_BEFORE;
        }
    }

    boolean waits() {
        return !inFlight.isEmpty();
    }

    boolean guarded() {
        return !inFlight.getFirst().guard().conditions().isEmpty();
    }

    /** Ends the oldest append in flight. */
    void finish(End end) {
        Append oldest = inFlight.removeFirst();
        if (end == End.WRITTEN || end == End.LOST_AFTER) {
            batches.add(oldest.batch());
        }
        CompletableFuture<Outcome> pending = oldest.outcome();
        switch (end) {
            case WRITTEN -> pending.complete(Outcome.DURABLE);
            case REFUSED -> pending.complete(Outcome.REFUSED);
            default -> pending.completeExceptionally(new IOException("the connection was lost"));
        }
    }

    @Override
    public Recovered recover() {
        InputStream stored = snapshot == null ? null : new ByteArrayInputStream(snapshot);
        return new Recovered(stored, List.copyOf(batches));
    }

    @Override
    public CompletableFuture<Outcome> append(byte[] next, Guard conditions) {
        if (waits() && (guarded() || !conditions.conditions().isEmpty())) {
            throw new IllegalStateException("An append with conditions must be in flight alone.");
        }
        inFlight.add(new Append(next, conditions, new CompletableFuture<>()));
        return inFlight.getLast().outcome();
    }

    @Override
    public int tailLength() {
        return batches.size();
    }

    @Override
    public long end() {
        return first + batches.size();
    }

    @Override
    public void compact(SnapshotContent body, long end) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            body.writeTo(out);
            body.check(new ByteArrayInputStream(out.toByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        snapshot = out.toByteArray();
        batches.subList(0, (int) (end - first)).clear();
        first = end;
    }

    @Override
    public int level() {
        return FeatureLevels.SUPPORTED.newest();
    }

    @Override
    public boolean leaseHolds() {
        return true;
    }
}
