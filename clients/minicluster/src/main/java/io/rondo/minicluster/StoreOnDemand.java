package io.rondo.minicluster;

import io.rondo.api.Output;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.SnapshotStore;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.dfs.client.RondoFileStore;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Starts a store at its first use. Thread-safe. */
final class StoreOnDemand implements AutoCloseable {
    private final CompletableFuture<RondoFileStore> store = new CompletableFuture<>();

    /** Made in advance, so that the store's threads inherit nothing from the job that happens to need it first. */
    private final Thread starter;

    private boolean demanded;

    /** @param start its caller closes what it starts, after closing this */
    StoreOnDemand(Supplier<RondoFileStore> start) {
        starter = new DaemonThreads("store-start").newThread(() -> store.completeAsync(start, Runnable::run));
    }

    /** Waits for the start, and throws if that has failed. */
    RondoFileStore get() {
        demand();
        try {
            return store.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure
                    ? failure
                    : new IllegalStateException("The store cannot start: " + e.getCause(), e.getCause());
        }
    }

    private synchronized void demand() {
        if (!demanded && !store.isDone()) {
            starter.start();
            demanded = true;
        }
    }

    /** If not, it is empty. Waits for a start that has begun. */
    boolean hasStarted() {
        return wasDemanded()
                && store.handle((started, failure) -> failure == null).join();
    }

    synchronized boolean wasDemanded() {
        return demanded;
    }

    SnapshotStore snapshots() {
        return new SnapshotStore() {
            @Override
            public Output create(String role, long epoch) {
                return get().snapshots().create(role, epoch);
            }

            @Override
            public InputStream open(byte[] reference) {
                return get().snapshots().open(reference);
            }

            @Override
            public void discard(byte[] reference) {
                get().snapshots().discard(reference);
            }
        };
    }

    /** Waits for a start that has begun, and refuses a later one. */
    @Override
    public void close() {
        synchronized (this) {
            if (!demanded) {
                store.completeExceptionally(
                        RondoException.retryable(ErrorCode.STORE_UNREACHABLE, "The embedded engine is closed."));
            }
        }
        store.exceptionally(failure -> null).join();
    }
}
