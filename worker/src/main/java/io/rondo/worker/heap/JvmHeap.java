package io.rondo.worker.heap;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;

/** The heap of this JVM, with any collector. Only {@link #retained} allocates, so the other readings work when it is full. */
final class JvmHeap implements Heap {
    // These are null until they are needed, since the JVM's management classes take a short job long to load.
    private GarbageCollectorMXBean[] collectors;
    private MemoryPoolMXBean[] pools;

    @Override
    public long max() {
        return Runtime.getRuntime().maxMemory();
    }

    @Override
    public long used() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    @Override
    public long retained() {
        if (pools == null) {
            pools = ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(pool -> pool.getType() == MemoryType.HEAP)
                    .filter(pool ->
                            !pool.getName().contains("Eden") && !pool.getName().contains("Young"))
                    .toArray(MemoryPoolMXBean[]::new);
        }
        long bytes = 0;
        for (MemoryPoolMXBean pool : pools) {
            bytes += pool.getUsage().getUsed();
        }
        return bytes;
    }

    @Override
    public long collections() {
        long count = 0;
        for (GarbageCollectorMXBean collector : collectors()) {
            count += collector.getCollectionCount();
        }
        return count;
    }

    @Override
    public long pausedMillis() {
        long millis = 0;
        for (GarbageCollectorMXBean collector : collectors()) {
            millis += collector.getCollectionTime();
        }
        return millis;
    }

    /** ZGC and Shenandoah also report their cycles, which run beside the program. */
    private GarbageCollectorMXBean[] collectors() {
        if (collectors == null) {
            collectors = ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .filter(collector -> !collector.getName().endsWith("Cycles"))
                    .toArray(GarbageCollectorMXBean[]::new);
        }
        return collectors;
    }

    @Override
    public void collect() {
        System.gc();
    }
}
