package io.rondo.plan.storage;

import java.util.Optional;
import java.util.function.Function;

/**
 * The storages of the job that a thread works for, with that job's rights. Engines name them around all calls of
 * sources, sinks and committers, so that one whose data lies in files reaches them as the job's other inputs do.
 */
public final class JobStorages {
    private static final ThreadLocal<Function<String, Storage>> CURRENT = new ThreadLocal<>();

    private JobStorages() {}

    /** Closing it brings back the storages that the thread had before. */
    public interface Use extends AutoCloseable {
        @Override
        void close();
    }

    /** @param storages finds the storage of a URI */
    public static Use use(Function<String, Storage> storages) {
        Function<String, Storage> before = CURRENT.get();
        CURRENT.set(storages);
        return before == null ? CURRENT::remove : () -> CURRENT.set(before);
    }

    /** Like {@link #current}; empty if this thread works for no job. */
    public static Optional<Function<String, Storage>> find() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** Finds the storage of a URI. It may be kept, and handed to other threads. */
    public static Function<String, Storage> current() {
        Function<String, Storage> storages = CURRENT.get();
        if (storages == null) {
            throw new IllegalStateException("This thread works for no job. Give the source or sink to a plan.");
        }
        return storages;
    }
}
