package io.rondo.engine.executed.attempt;

import io.rondo.base.lifecycle.BoundedWait;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.lifecycle.TaskStreams;
import io.rondo.base.log.Warnings;
import java.io.Closeable;
import java.io.Flushable;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** The tables and other objects that the attempts of a job share in one process. Closed when the job is over. Thread-safe. */
public final class SharedObjects implements Closeable {
    private static final long LOOK_MILLIS = 100;

    private final BroadcastTables tables = new BroadcastTables();
    private final TaskStreams streams = TaskStreams.ofNewJob();
    private final FirstAttempts firstAttempts = new FirstAttempts();

    /** By the names that a program gives, and by the classes of an integration. */
    private final Map<Object, Object> objects = new ConcurrentHashMap<>();

    private final Closer resources = new Closer();

    /** Who makes the objects that are not there yet. This map's monitor guards it and {@link #awaited}. */
    private final Map<Object, Making> unfinished = new HashMap<>();

    /** The key for which a thread waits. */
    private final Map<Thread, Object> awaited = new HashMap<>();

    private record Making(Thread thread, AttemptState attempt) {}

    private volatile boolean closed;

    /** Makes a shared object. */
    @FunctionalInterface
    public interface Maker<T, E extends Exception> {
        T make() throws E;
    }

    BroadcastTables tables() {
        return tables;
    }

    FirstAttempts firstAttempts() {
        return firstAttempts;
    }

    TaskStreams streams() {
        return streams;
    }

    /** The object of this key, or null if none has been made yet. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // all callers of a key ask for the same type
    <T> T find(Object key) {
        return (T) objects.get(key);
    }

    /** The one object of this key, for a caller that is no task. */
    public <T, E extends Exception> T get(Object key, Maker<T, E> maker) throws E, InterruptedException {
        return get(key, maker, new AttemptState());
    }

    /**
     * The one object of this key, which the first caller makes. The others make progress as long as that caller does, so all meet
     * their timeout if it is stuck. If it fails or is cancelled, the next one begins anew, since a cancelled thread may never return.
     */
    <T, E extends Exception> T get(Object key, Maker<T, E> maker, AttemptState caller) throws E, InterruptedException {
        Making own = new Making(Thread.currentThread(), caller);
        if (awaitMaker(key, own)) {
            try {
                make(key, maker);
            } finally {
                synchronized (unfinished) {
                    unfinished.remove(key, own);
                    unfinished.notifyAll();
                }
            }
        }
        return find(key);
    }

    /** Returns false once the object is there, and true if the caller has to make it. */
    private boolean awaitMaker(Object key, Making own) throws InterruptedException {
        synchronized (unfinished) {
            try {
                awaited.put(own.thread(), key);
                for (long seen = -1; !objects.containsKey(key); unfinished.wait(LOOK_MILLIS)) {
                    Making other = unfinished.get(key);
                    if (other == null || other.attempt().cancelled()) {
                        own.attempt().checkCancelled();
                        unfinished.put(key, own);
                        return true;
                    }
                    refuseCycle(key);
                    long steps = other.attempt().steps();
                    boolean moves = steps != seen || BoundedWait.occupies(other.thread());
                    if (own.attempt().cancelled() || (moves && other.attempt() != own.attempt())) {
                        own.attempt().checkCancelled(); // which counts as a step
                    }
                    seen = steps;
                }
                return false;
            } finally {
                awaited.remove(own.thread());
            }
        }
    }

    /** The thread that closes a cycle of waits finds it before any other can look. */
    private void refuseCycle(Object key) {
        for (Making next = unfinished.get(key); next != null; next = unfinished.get(awaited.get(next.thread()))) {
            if (next.thread() == Thread.currentThread()) {
                throw new IllegalStateException("The function that makes the shared object " + key
                        + " asks for that same object. Give each shared object a name of its own.");
            }
        }
    }

    private <E extends Exception> void make(Object key, Maker<?, E> maker) throws E {
        Object made = Objects.requireNonNull(
                maker.make(), () -> "The function that makes the shared object " + key + " has returned null.");
        if (made instanceof AutoCloseable resource) {
            resources.add(key instanceof String name ? () -> close(name, resource) : resource);
        }
        objects.putIfAbsent(key, made);
        if (closed) { // a cancelled attempt has outlived its job
            resources.close();
        }
    }

    private static void close(String name, AutoCloseable resource) {
        try {
            resource.close();
        } catch (Exception e) {
            Warnings.give("The shared object " + name + " failed to close after the job: " + e
                    + ". If it holds data back, make it Flushable, so that each task flushes it.");
        }
    }

    /** Flushes the program's objects, so that a task which has written to one does not rely on its {@code close} after the commit. */
    void flush() throws IOException {
        for (var named : objects.entrySet()) {
            if (named.getKey() instanceof String && named.getValue() instanceof Flushable buffer) {
                buffer.flush();
            }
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
