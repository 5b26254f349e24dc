package io.rondo.engine.data.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The storages of the job that a thread works for, with that job's rights. Engines name them around all calls of
 * sources, sinks and committers, so that one whose data lies in files reaches them as the job's other inputs do.
 */
public final class JobStorages {
    private static final ThreadLocal<Work> CURRENT = new ThreadLocal<>();

    private record Work(Function<String, Storage> storages, List<Runnable> atEnd) {}

    private JobStorages() {}

    /** Closing it brings back the storages that the thread had before. */
    public interface Use extends AutoCloseable {
        @Override
        void close();
    }

    /** @param storages finds the storage of a URI */
    public static Use use(Function<String, Storage> storages) {
        Work before = CURRENT.get();
        Work work = new Work(storages, new ArrayList<>());
        CURRENT.set(work);
        return () -> {
            CURRENT.set(before);
            work.atEnd.forEach(Runnable::run);
        };
    }

    /** Runs an action when this thread, which must work for a job, stops doing so. */
    public static void atEnd(Runnable action) {
        CURRENT.get().atEnd.add(action);
    }

    /** Like {@link #current}; empty if this thread works for no job. */
    public static Optional<Function<String, Storage>> find() {
        return Optional.ofNullable(CURRENT.get()).map(Work::storages);
    }

    /** Finds the storage of a URI. It may be kept, and handed to other threads. */
    public static Function<String, Storage> current() {
        return find().orElseThrow(() ->
                new IllegalStateException("This thread works for no job. Give the source or sink to a plan."));
    }
}
