package io.rondo.worker.attempt;

import io.rondo.plan.shuffle.BroadcastTable;
import io.rondo.plan.stage.Shuffle;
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
    private final Map<Integer, Slot> slots = new ConcurrentHashMap<>();

    private static final class Slot {
        private final ReentrantLock lock = new ReentrantLock();
        private SoftReference<BroadcastTable> table = new SoftReference<>(null);
    }

    /** @param waiting called each second while another attempt loads the table */
    BroadcastTable get(Shuffle shuffle, Callable<BroadcastTable> load, Runnable waiting) throws Exception {
        Slot slot = slots.computeIfAbsent(shuffle.id(), id -> new Slot());
        while (!slot.lock.tryLock(1, TimeUnit.SECONDS)) {
            waiting.run();
        }
        try {
            BroadcastTable table = slot.table.get();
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
