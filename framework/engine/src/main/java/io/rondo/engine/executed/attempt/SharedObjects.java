package io.rondo.engine.executed.attempt;

import io.rondo.base.lifecycle.Closer;
import io.rondo.engine.executed.task.WorkerContext;
import java.io.Closeable;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** The tables and other objects that the attempts of a job share in one process. Closed when the job is over. Thread-safe. */
public final class SharedObjects implements Closeable {
    private final BroadcastTables tables = new BroadcastTables();
    private final Map<Class<?>, Closeable> objects = new ConcurrentHashMap<>();

    /** Held while an object is opened, so that there is one of each class. */
    private final Lock opening = new ReentrantLock();

    BroadcastTables tables() {
        return tables;
    }

    /** The one object of this class, which the first attempt that asks opens. Those that wait for it do not hang. */
    <T extends Closeable> T get(Class<T> type, WorkerContext.Opener<T> opener, Runnable progress)
            throws IOException, InterruptedException {
        while (!opening.tryLock(100, TimeUnit.MILLISECONDS)) {
            progress.run();
        }
        try {
            if (!objects.containsKey(type)) {
                objects.put(type, opener.open());
            }
            return type.cast(objects.get(type));
        } finally {
            opening.unlock();
        }
    }

    @Override
    public void close() {
        try (Closer closer = new Closer()) {
            objects.values().forEach(closer::add);
        }
    }
}
