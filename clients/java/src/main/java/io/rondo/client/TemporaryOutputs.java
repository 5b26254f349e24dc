package io.rondo.client;

import io.rondo.client.engine.Engine;
import io.rondo.client.engine.TemporaryDirectory;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * What one workflow has stored, or a client outside of workflows. Before each new output, those are removed whose
 * {@link Stored} is no longer reachable, so a loop does not keep all its rounds. Thread-safe.
 */
final class TemporaryOutputs implements AutoCloseable {
    private static final int FIRST_COLLECTION = 16;

    private final Engine engine;
    private final String id = UUID.randomUUID().toString();
    /** By URI. */
    private final Map<String, WeakReference<Stored<?, ?>>> kept = new HashMap<>();

    private TemporaryDirectory directory;
    private long count;
    private int collectAt;
    private boolean closed;

    /**
     * @param collecting whether to ask for a garbage collection whenever the number of outputs has doubled. A workflow
     *     may allocate too little to ever cause one; a service would not want the pause.
     */
    TemporaryOutputs(Engine engine, boolean collecting) {
        this.engine = engine;
        this.collectAt = collecting ? FIRST_COLLECTION : Integer.MAX_VALUE;
    }

    /** Differs among all workflows and clients. */
    String id() {
        return id;
    }

    /** The URI for a new output. */
    synchronized String next() {
        if (closed) {
            throw new IllegalStateException("The workflow has ended, so it can store nothing.");
        }
        if (directory == null) {
            directory = engine.temporaryDirectory();
        }
        removeUnreachable();
        if (kept.size() >= collectAt) {
            System.gc();
            removeUnreachable();
            collectAt = Math.max(FIRST_COLLECTION, 2 * kept.size());
        }
        return directory.output("stored-" + ++count);
    }

    private void removeUnreachable() {
        kept.keySet().stream()
                .filter(uri -> kept.get(uri).refersTo(null))
                .toList()
                .forEach(this::remove);
    }

    synchronized void keep(Stored<?, ?> stored) {
        kept.put(stored.name(), new WeakReference<>(stored));
    }

    /** Notes an output of a job whose end is not known. It is removed before the next one, in case it has appeared. */
    synchronized void abandon(String uri) {
        kept.putIfAbsent(uri, new WeakReference<>(null));
    }

    synchronized boolean has(String uri) {
        return !closed && kept.containsKey(uri);
    }

    synchronized void remove(String uri) {
        if (kept.remove(uri) != null && !closed) {
            directory.remove(uri.substring(uri.lastIndexOf('/') + 1));
        }
    }

    @Override
    public synchronized void close() {
        if (!closed && directory != null) {
            directory.close();
        }
        closed = true;
    }
}
