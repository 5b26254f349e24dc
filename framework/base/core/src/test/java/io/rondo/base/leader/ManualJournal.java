package io.rondo.base.leader;

import io.rondo.base.wire.FeatureLevels;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** A journal whose appends and compactions wait until the test completes them. */
final class ManualJournal implements Journal {

    /** An append that waits for the test. */
    record Append(byte[] batch, Guard guard, CompletableFuture<Outcome> done) {}

    /** A compaction that waits for the test. */
    record Snapshot(byte[] bytes, long end, CompletableFuture<Void> done) {
        /** Returns the sum in the snapshot. */
        long sum() throws IOException {
            SumCore core = new SumCore();
            PagedSnapshot.restore(core, new ByteArrayInputStream(bytes));
            return (Long) core.decide(new SumCore.Command.Read(), 0).reply();
        }
    }

    final BlockingQueue<Append> appends = new LinkedBlockingQueue<>();
    final BlockingQueue<Snapshot> snapshots = new LinkedBlockingQueue<>();
    volatile boolean leaseHolds = true;
    volatile int level = FeatureLevels.SUPPORTED.newest();
    /** If true, storing a snapshot fails. */
    volatile boolean refusing;

    final AtomicInteger refused = new AtomicInteger();
    private final List<byte[]> batches = new ArrayList<>();
    private byte[] snapshot;
    private long first;

    @Override
    public synchronized Recovered recover() {
        return new Recovered(snapshot == null ? null : new ByteArrayInputStream(snapshot), List.copyOf(batches));
    }

    @Override
    public CompletableFuture<Outcome> append(byte[] batch, Guard guard) {
        Append append = new Append(batch, guard, new CompletableFuture<>());
        appends.add(append);
        return append.done();
    }

    @Override
    public synchronized int tailLength() {
        return batches.size();
    }

    @Override
    public synchronized long end() {
        return first + batches.size();
    }

    @Override
    public void compact(SnapshotContent body, long end) {
        if (refusing) {
            refused.incrementAndGet();
            throw new IllegalStateException("the store is unreachable");
        }
        ByteArrayOutputStream stored = new ByteArrayOutputStream();
        try {
            body.writeTo(stored);
            body.check(new ByteArrayInputStream(stored.toByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        byte[] bytes = stored.toByteArray();
        Snapshot pending = new Snapshot(bytes, end, new CompletableFuture<>());
        snapshots.add(pending);
        pending.done().join();
        synchronized (this) {
            snapshot = bytes;
            batches.subList(0, (int) (end - first)).clear();
            first = end;
        }
    }

    @Override
    public int level() {
        return level;
    }

    @Override
    public boolean leaseHolds() {
        return leaseHolds;
    }

    Append next() throws InterruptedException {
        return appends.take();
    }

    Snapshot nextSnapshot() throws InterruptedException {
        return snapshots.take();
    }

    synchronized void put(byte[] batch) {
        batches.add(batch);
    }

    void finish(Append append) {
        put(append.batch());
        append.done().complete(Outcome.DURABLE);
    }
}
