package io.rondo.dfs.client;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files that this client writes. The namespace leader is told every ten minutes that their writers are still there, as
 * HDFS's clients renew their leases. So a writer may be as slow as it likes: only one that has died is fenced.
 */
final class OpenFiles implements AutoCloseable {
    /** The leader fences a writer after a day, or after the time of {@code bin/ring sweep}. */
    static final Duration PERIOD = Duration.ofMinutes(10);

    private static final Logger LOG = LoggerFactory.getLogger(OpenFiles.class);
    /** A new thread each time, since it is needed so seldom. */
    private static final Executor THREAD =
            work -> new DaemonThreads("open-files").newThread(work).start();

    private final Consumer<NamespaceRequest> namespace;
    private final Duration period;
    /** By inode and generation. */
    private final Map<List<Long>, PathStatus> files = new LinkedHashMap<>();
    /** Whether {@link #keepOpen} will run. */
    private boolean waiting;

    private CompletableFuture<Boolean> timer = new CompletableFuture<>();

    OpenFiles(Consumer<NamespaceRequest> namespace, Duration period) {
        this.namespace = namespace;
        this.period = period;
    }

    synchronized void add(PathStatus file) {
        files.put(key(file), file);
        waitIfNeeded();
    }

    synchronized void remove(PathStatus file) {
        files.remove(key(file));
    }

    private static List<Long> key(PathStatus file) {
        return List.of(file.inode(), file.generation());
    }

    private synchronized List<PathStatus> all() {
        return List.copyOf(files.values());
    }

    private void waitIfNeeded() {
        if (!waiting && !files.isEmpty()) {
            waiting = true;
            timer = new CompletableFuture<>();
            timer.thenAccept(due -> {
                if (due) {
                    THREAD.execute(this::keepOpen);
                }
            });
            timer.completeOnTimeout(true, period.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private void keepOpen() {
        try {
            renewAll();
        } finally {
            synchronized (this) {
                waiting = false;
                waitIfNeeded();
            }
        }
    }

    private void renewAll() {
        for (PathStatus file : all()) {
            try {
                namespace.accept(new NamespaceRequest.KeepOpen(file.inode(), file.generation()));
            } catch (RondoException e) {
                LOG.debug("{} could not be kept open: {}", file.path(), e.getMessage());
                if (e.kind() == ErrorKind.RETRYABLE) {
                    break; // the store cannot be reached; the next time is early enough
                }
            }
        }
    }

    /** Leaves the files that are still open to the namespace leader. */
    @Override
    public synchronized void close() {
        files.clear();
        timer.complete(false); // it would keep the whole client
    }
}
