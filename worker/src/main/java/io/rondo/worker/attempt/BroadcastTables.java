package io.rondo.worker.attempt;

import java.lang.ref.SoftReference;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The tables of a job's lookups and hash joins in this process. One attempt loads a table, and all share it. A table
 * that no attempt uses is dropped when memory is short. Thread-safe.
 */
final class BroadcastTables {
    private final Map<Key, Slot> slots = new ConcurrentHashMap<>();

    private record Key(int number, Class<?> type) {}

    private static final class Slot {
        private final ReentrantLock lock = new ReentrantLock();
        private SoftReference<Object> table = new SoftReference<>(null);
    }

    /**
     * @param number tells the job's tables of one type apart
     * @param waiting called each second while another attempt loads the table
     */
    <T> T get(int number, Class<T> type, Callable<T> load, Runnable waiting) throws Exception {
        Slot slot = slots.computeIfAbsent(new Key(number, type), key -> new Slot());
        while (!slot.lock.tryLock(1, TimeUnit.SECONDS)) {
            waiting.run();
        }
        try {
            T table = type.cast(slot.table.get());
            if (table == null) {
                table = load.call();
                slot.table = new SoftReference<>(table);
            }
            return table;
        } finally {
            slot.lock.unlock();
        }
    }
}
