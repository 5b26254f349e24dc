package io.rondo.dfs.namespace;

import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Runs searches of the whole namespace one at a time, and exports, which may take minutes, on another thread. Work
 * whose caller has gone is not started and fails with {@code caller-gone}, since clients repeat their requests.
 */
final class NamespaceExecutor implements AutoCloseable {
    private static final int MAX_WAITING_SEARCHES = 1_000;

    private final BlockingQueue<Runnable> waitingSearches = new LinkedBlockingQueue<>();
    private final ExecutorService searches =
            new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, waitingSearches, new DaemonThreads("namespace-searches"));
    private final ExecutorService exports = Executors.newSingleThreadExecutor(new DaemonThreads("namespace-exports"));

    <T> CompletableFuture<T> search(Supplier<T> search, BooleanSupplier gone) {
        return CompletableFuture.supplyAsync(() -> unlessGone(search, gone), searches);
    }

    /** Whether so many searches wait that even those are dropped whose callers ask only once. */
    boolean isFlooded() {
        return waitingSearches.size() > MAX_WAITING_SEARCHES;
    }

    <T> CompletableFuture<T> export(Supplier<T> export, BooleanSupplier gone) {
        return CompletableFuture.supplyAsync(() -> unlessGone(export, gone), exports);
    }

    private static <T> T unlessGone(Supplier<T> work, BooleanSupplier gone) {
        if (gone.getAsBoolean()) {
            throw RondoException.retryable("caller-gone", "The caller has gone, so this was not started.");
        }
        return work.get();
    }

    @Override
    public void close() {
        searches.shutdown();
        exports.shutdown();
    }
}
