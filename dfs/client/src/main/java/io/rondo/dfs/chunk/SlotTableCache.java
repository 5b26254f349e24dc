package io.rondo.dfs.chunk;

import io.rondo.dfs.placement.SlotTable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/** Keeps the newest slot table that this process knows. */
public final class SlotTableCache {
    private final LongFunction<SlotTable> source;
    private SlotTable newest = SlotTable.EMPTY;
    private CompletableFuture<Void> background = CompletableFuture.completedFuture(null);
    private long backgroundDueNanos = System.nanoTime();

    /** @param source asks the namespace leader for a table newer than a version; null if there is none */
    public SlotTableCache(LongFunction<SlotTable> source) {
        this.source = source;
    }

    public synchronized SlotTable current() {
        return newest.nodes().isEmpty() ? refresh() : newest;
    }

    public synchronized SlotTable refresh() {
        return take(source.apply(newest.version()));
    }

    /** Refreshes on another thread, at most once a second. Callers of {@link #current} do not wait for that. */
    synchronized void refreshSoon(Executor threads) {
        long now = System.nanoTime();
        if (background.isDone() && now - backgroundDueNanos >= 0) {
            long known = newest.version();
            backgroundDueNanos = now + TimeUnit.SECONDS.toNanos(1);
            background = CompletableFuture.runAsync(() -> take(source.apply(known)), threads);
        }
    }

    private synchronized SlotTable take(SlotTable newer) {
        if (newer != null && newer.version() > newest.version()) {
            newest = newer;
        }
        return newest;
    }
}
