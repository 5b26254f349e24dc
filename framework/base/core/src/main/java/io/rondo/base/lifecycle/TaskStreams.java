package io.rondo.base.lifecycle;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import org.slf4j.LoggerFactory;

/**
 * The streams that the code of one task writes, on its own thread or on threads that it has started. Hadoop's tasks may leave
 * their streams to the end of their JVM. Rondo's processes outlive their tasks, so a task releases its streams itself.
 */
public final class TaskStreams implements AutoCloseable {
    private static final ThreadLocal<TaskStreams> CURRENT = new InheritableThreadLocal<>();
    private static final TaskStreams NONE = new TaskStreams(null, null);

    /** The job whose task has begun last. The JDK's common pool is older than any task, and its threads are taken to work for that job. */
    private static volatile TaskStreams latestJob = NONE;

    private final TaskStreams outer;

    /** Null unless these are the streams of a task. */
    private final TaskStreams ofJob;

    /** Guarded by this object's monitor. */
    private final Set<Stream> open = new LinkedHashSet<>();

    private volatile boolean ended;

    /** A stream that holds bytes, and its file. */
    public interface Stream {
        /**
         * Stores the bytes, frees the file, and then {@linkplain #remove removes} the stream. Another task may still write to it, as
         * through a static field.
         */
        void release();
    }

    private TaskStreams(TaskStreams outer, TaskStreams ofJob) {
        this.outer = outer;
        this.ofJob = ofJob;
    }

    /** Takes the streams of threads that outlive their task, as those of a static pool do. Each task of the job releases them. */
    public static TaskStreams ofNewJob() {
        return new TaskStreams(null, null);
    }

    /** Begins a task of this job on the calling thread, which must also close the result. */
    public TaskStreams beginTask() {
        TaskStreams streams = new TaskStreams(CURRENT.get(), this);
        CURRENT.set(streams);
        latestJob = this;
        return streams;
    }

    /** Those of the calling thread. Outside a job, the result ignores what it is given. */
    public static TaskStreams current() {
        if (Thread.currentThread() instanceof ForkJoinWorkerThread thread
                && thread.getPool() == ForkJoinPool.commonPool()) {
            return latestJob;
        }
        TaskStreams streams = CURRENT.get();
        return streams == null ? NONE : streams.ended ? streams.ofJob : streams;
    }

    public synchronized void add(Stream stream) {
        if (this != NONE) {
            open.add(stream);
        }
    }

    public synchronized void remove(Stream stream) {
        open.remove(stream);
    }

    private synchronized List<Stream> all() {
        return List.copyOf(open);
    }

    /** Throws if the bytes of a stream cannot be stored. If nobody knows whose stream that is, it fails each task of the job. */
    public void releaseAll() {
        releaseOwn();
        if (ofJob != null) {
            ofJob.releaseAll();
        }
    }

    /** Goes on after a refusal, and throws the first failure. It waits only once for a store that does not answer. */
    private void releaseOwn() {
        RondoException first = null;
        for (Stream stream : all()) {
            try {
                stream.release();
            } catch (RondoException e) {
                first = first == null ? e : first;
                if (e.kind() == ErrorKind.RETRYABLE) {
                    break;
                }
            }
        }
        if (first != null) {
            throw first;
        }
    }

    /** A task that has failed frees its files and buffers too, as far as it can. */
    @Override
    public void close() {
        ended = true;
        CURRENT.set(outer);
        boolean interrupted = Thread.interrupted(); // as a cancelled task is, which could send no request
        try {
            releaseOwn();
        } catch (RuntimeException e) {
            LoggerFactory.getLogger(TaskStreams.class).warn("A stream of the task was not closed: {}", e.toString());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
