package io.rondo.iceberg.catalog;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Threads that read or write the manifests of one scan or commit. The library's own pool would keep its threads, and
 * with them the job's classes, and one job's stalled storage would hold up all others.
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

    @Override
    public void close() {
        pool.shutdownNow();
    }
}
