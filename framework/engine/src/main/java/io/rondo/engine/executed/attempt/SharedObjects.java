package io.rondo.engine.executed.attempt;

import io.rondo.base.lifecycle.Closer;
import io.rondo.base.lifecycle.TaskStreams;
import java.io.Closeable;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** The tables and other objects that the attempts of a job share in one process. Closed when the job is over. Thread-safe. */
public final class SharedObjects implements Closeable {
    private final BroadcastTables tables = new BroadcastTables();
    private final TaskStreams streams = TaskStreams.ofNewJob();

    /** By the names that a program gives, and by the classes of an integration. */
    private final Map<Object, Object> objects = new ConcurrentHashMap<>();

    private final Closer resources = new Closer();

    /** Held while an object is made, so that there is one for each key. It guards {@link #unfinished}. */
    private final Lock making = new ReentrantLock();

    private final Set<Object> unfinished = new HashSet<>();

    private volatile boolean closed;

    /** Makes a shared object. */
    @FunctionalInterface
    public interface Maker<T, E extends Exception> {
        T make() throws E;
    }

    BroadcastTables tables() {
        return tables;
    }

    TaskStreams streams() {
        return streams;
    }

    /** The object of this key, or null if none has been made yet. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // all callers of a key ask for the same type
    <T> T find(Object key) {
        return (T) objects.get(key);
    }

    /**
     * The one object of this key, which the first caller makes.
     *
     * @param progress is called while another thread makes an object, so that the caller is not taken for hung
     */
    public <T, E extends Exception> T get(Object key, Maker<T, E> maker, Runnable progress)
            throws E, InterruptedException {
        while (!objects.containsKey(key)) {
            if (making.tryLock(100, TimeUnit.MILLISECONDS)) {
                try {
                    makeIfAbsent(key, maker);
                } finally {
                    making.unlock();
                }
            } else {
                progress.run();
            }
        }
        return find(key);
    }

    private <E extends Exception> void makeIfAbsent(Object key, Maker<?, E> maker) throws E {
        if (objects.containsKey(key)) {
            return;
        } else if (!unfinished.add(key)) {
            throw new IllegalStateException("The function that makes the shared object " + key
                    + " asks for that same object. Give each shared object a name of its own.");
        }
        try {
            Object made = Objects.requireNonNull(
                    maker.make(), () -> "The function that makes the shared object " + key + " has returned null.");
            if (made instanceof AutoCloseable resource) {
                resources.add(resource);
            }
            objects.put(key, made);
        } finally {
            unfinished.remove(key);
        }
        if (closed) { // a cancelled attempt has outlived its job
            resources.close();
        }
    }

    /** Whether the program has made an object, which may have to be closed. */
    public boolean holdsObjectsOfProgram() {
        return objects.keySet().stream().anyMatch(String.class::isInstance);
    }

    /** Repeatable. If another thread is closing the objects, it waits for that thread. */
    @Override
    public synchronized void close() {
        closed = true;
        resources.close();
    }
}
