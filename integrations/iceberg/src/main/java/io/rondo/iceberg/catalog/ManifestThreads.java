package io.rondo.iceberg.catalog;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Threads that read or write the manifests and other files of one scan or commit. The library's own pool would keep its
 * threads, and with them the job's classes, and one job's stalled storage would hold up all others.
 */
public record ManifestThreads(ExecutorService pool) implements AutoCloseable {
    /** Manifests are small, so the work is mostly waiting for the storage. */
    public static final int COUNT = 8;

    public ManifestThreads() {
        this(Executors.newFixedThreadPool(COUNT, work -> {
            Thread thread = new Thread(work, "iceberg-manifests");
            thread.setDaemon(true);
            return thread;
        }));
    }

    public interface Work<T> {
        void on(T item) throws IOException;
    }

    /** Works on the items side by side. After a failure it begins no more, and throws once the others have ended. */
    public <T> void forEach(List<T> items, Work<T> work) throws IOException {
        AtomicReference<Throwable> failure = new AtomicReference<>();
        List<Callable<Void>> calls = new ArrayList<>();
        for (T item : items) {
            calls.add(() -> {
                try {
                    if (failure.get() == null) {
                        work.on(item);
                    }
                } catch (IOException | RuntimeException | Error e) {
                    failure.compareAndSet(null, e);
                }
                return null;
            });
        }
        try {
            pool.invokeAll(calls);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
        if (failure.get() instanceof IOException e) {
            throw e;
        } else if (failure.get() instanceof RuntimeException e) {
            throw e;
        } else if (failure.get() instanceof Error e) {
            throw e;
        }
    }

    @Override
    public void close() {
        pool.shutdownNow();
    }
}
