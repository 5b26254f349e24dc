package io.rondo.base.lifecycle;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The streams that the code of one task has open, on its own thread or on threads that it has started. Hadoop's tasks may leave
 * their streams to the end of their JVM. Rondo's processes outlive their tasks, so a task that succeeds releases them itself.
 */
public final class TaskStreams implements AutoCloseable {
    private static final ThreadLocal<TaskStreams> CURRENT = new InheritableThreadLocal<>();
    private static final TaskStreams NONE = new TaskStreams(null, true);

    private final TaskStreams outer;

    // This object's monitor guards both.
    private final Set<Stream> open = new LinkedHashSet<>();
    private boolean ended;

    /** A stream that holds bytes, and its file. */
    public interface Stream {
        /** Stores the bytes and frees the file. Another task may still write to the stream, as through a static field. */
        void release();
    }

    private TaskStreams(TaskStreams outer, boolean ended) {
        this.outer = outer;
        this.ended = ended;
    }

    /** Begins a task on the calling thread, which must also close the result. */
    public static TaskStreams begin() {
        TaskStreams streams = new TaskStreams(CURRENT.get(), false);
        CURRENT.set(streams);
        return streams;
    }

    /** Those of the calling thread's task. Outside a task, the result ignores what it is given. */
    public static TaskStreams current() {
        TaskStreams streams = CURRENT.get();
        return streams == null ? NONE : streams;
    }

    public synchronized void add(Stream stream) {
        if (!ended) {
            open.add(stream);
        }
    }

    public synchronized void remove(Stream stream) {
        open.remove(stream);
    }

    /** Throws if the bytes of a stream cannot be stored. */
    public void releaseAll() {
        List<Stream> streams;
        synchronized (this) {
            streams = List.copyOf(open);
        }
        streams.forEach(Stream::release);
    }

    /** The streams of a task that has failed are left to their client. */
    @Override
    public synchronized void close() {
        ended = true;
        open.clear();
        CURRENT.set(outer);
    }
}
