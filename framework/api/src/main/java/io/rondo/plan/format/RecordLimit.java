package io.rondo.plan.format;

import io.rondo.plan.compress.UnreadableInput;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The size of the largest line, row or value of an input that a reader holds in memory. A format is opened with nothing
 * but a file, and often by another format, so the thread that reads carries its job's limit.
 */
public record RecordLimit(int bytes) {
    /** The largest limit, which leaves room for a line end in an array. */
    public static final int MAX_BYTES = Integer.MAX_VALUE - 64;

    /** The system property with the bytes of heap that a retry would get. A smaller first heap must reject no further row. */
    public static final String FULL_HEAP = "io.rondo.fullHeap";

    private static final int MIB = 1 << 20;
    private static final ThreadLocal<RecordLimit> OF_THREAD = new ThreadLocal<>();

    /** Ends the use of a limit. */
    public interface Use extends AutoCloseable {
        @Override
        void close();
    }

    /** A record is longer than the limit. */
    public static final class Exceeded extends UnreadableInput {
        private static final long serialVersionUID = 1L;

        private Exceeded(String message, boolean namesFile) {
            super(message, namesFile);
        }

        /** Completes the message with the file's name. */
        Exceeded in(String uri) {
            return new Exceeded("The file " + uri + " cannot be read: " + getMessage() + ".", true);
        }
    }

    /** @param setting the value of {@code rondo.max-record-size}; 0 for the limit that suits this process's heap */
    public static RecordLimit of(long setting) {
        return setting == 0
                ? ofHeap(Long.getLong(FULL_HEAP, Runtime.getRuntime().maxMemory()))
                : atMost(setting);
    }

    /** The largest power of two below half of the heap: a buffer that doubles has no room to grow beyond it. */
    static RecordLimit ofHeap(long heap) {
        return atMost(Long.highestOneBit(heap / 2 - 1));
    }

    private static RecordLimit atMost(long bytes) {
        return new RecordLimit((int) Math.min(MAX_BYTES, bytes));
    }

    /** The limit of the job for which this thread reads, or else that of the heap. */
    public static RecordLimit current() {
        RecordLimit limit = OF_THREAD.get();
        return limit == null ? of(0) : limit;
    }

    /**
     * The size of the largest block or page of a binary format. It holds many rows, however low the limit of each is, so
     * it is refused only if it would also take more than half of the heap.
     */
    public int blockBytes() {
        return Math.max(bytes, atMost(Runtime.getRuntime().maxMemory() / 2).bytes);
    }

    /** Makes this the thread's {@linkplain #current current} limit. */
    public Use use() {
        RecordLimit before = OF_THREAD.get();
        OF_THREAD.set(this);
        return before == null ? OF_THREAD::remove : () -> OF_THREAD.set(before);
    }

    /**
     * Makes a refusal. Its message has no full stop, since the caller adds it, with the file and the place.
     *
     * @param what such as "the row"
     */
    public Exceeded exceededBy(String what) {
        return new Exceeded(
                what + " is longer than " + (bytes % MIB == 0 ? bytes / MIB + " MiB" : bytes + " bytes")
                        + ", the limit of rondo.max-record-size. "
                        + (bytes == MAX_BYTES
                                ? "No record can be longer: split it, or check that the file has the format that is read"
                                : "If it is meant to be that long, raise the setting and the heap"),
                false);
    }

    /** Whether a failure is such a refusal. Formats wrap it in exceptions of their own, and keep it as the cause. */
    public static boolean hasRefused(Throwable failure) {
        return failure instanceof UnreadableInput
                && Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                        .anyMatch(Exceeded.class::isInstance);
    }
}
